import type { ReactNode } from "react"
import { useStore } from "zustand"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { navigation } from "../../navigation/navigate.ts"
import { viewedRun } from "./viewed-run.ts"

const GradingWindow = lazyComponent(async () => (await import("./grading-window.tsx")).GradingWindow, { heavy: true })

/** Loads the class sheet when it is first opened. */
export function Grading(): ReactNode {
  const isOpen = useStore(navigation, ({ overlay }) => overlay === "grade")
  const isViewingRun = useStore(viewedRun) !== undefined
  return (isOpen || isViewingRun) && <GradingWindow isOpen={isOpen} />
}
