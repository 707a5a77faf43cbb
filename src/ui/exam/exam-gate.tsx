import type { ReactNode } from "react"
import { lazyComponent } from "../lazy.tsx"
import { useShownExam } from "./shown-exam.ts"

const ExamLayout = lazyComponent(async () => (await import("./exam-layout.tsx")).ExamLayout, {
  placeholder: "late>coming",
})

/** Replaces the sandbox during an exam without the diagram, in which most panes would have nothing to show. */
export function ExamGate({ children }: { readonly children: ReactNode }): ReactNode {
  const exam = useShownExam()
  return exam && !exam.allowed.includes("diagram") ? <ExamLayout exam={exam} /> : children
}
