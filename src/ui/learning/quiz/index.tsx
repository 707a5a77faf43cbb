import type { ReactNode } from "react"
import { useStore } from "zustand"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { navigation } from "../../navigation/navigate.ts"

const QuizWindow = lazyComponent(async () => (await import("./quiz-window.tsx")).QuizWindow, { heavy: true })

/** Loads the multiple-choice exam when it is first opened. */
export function Quiz(): ReactNode {
  return useStore(navigation, ({ overlay }) => overlay === "quiz") && <QuizWindow />
}
