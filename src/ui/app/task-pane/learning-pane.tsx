import type { ReactNode } from "react"
import { useLibrary } from "../../learning/course/library.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useShownExam } from "../../navigation/shown-exam.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { LessonPane } from "../../learning/lesson/lesson-pane.tsx"
import { isPractice } from "../../learning/scenario/is-practice.ts"
import { useScreen } from "../../navigation/navigate.ts"

// A first visit opens a lesson, which needs none of these.
const ScenarioPane = lazyComponent(async () => (await import("./scenario-pane.tsx")).ScenarioPane, {
  placeholder: "late>coming",
})
const PracticePane = lazyComponent(
  async () => (await import("../../learning/scenario/practice/practice-pane.tsx")).PracticePane,
  {
    placeholder: "late>coming",
  },
)
const ExamPane = lazyComponent(async () => (await import("../../learning/exam/exam-pane.tsx")).ExamPane, {
  placeholder: "late>coming",
})
const CoursePage = lazyComponent(async () => (await import("./course-page.tsx")).CoursePage, {
  placeholder: "late>coming",
  heavy: true,
})

/** The pane next to the diagram. An embed has no pages, so it shows the course here when nothing else is open. */
export function LearningPane(): ReactNode {
  const screen = useScreen((shown) => shown)
  const isPractising = useWorld(({ scenarioRun }) => isPractice(screen, scenarioRun))
  const exam = useShownExam()
  const hasCluster = useWorld(({ booted }) => booted !== undefined)
  const { error } = useLibrary()
  if (exam) return <ExamPane exam={exam} />
  if (screen.type === "lesson") return <LessonPane />
  if (isPractising) return <PracticePane />
  if (screen.type === "scenario" || screen.type === "exam" || screen.type === "start-page") return <ScenarioPane />
  // Until an embed has a cluster, its own lesson or scenario is still on the way.
  return isEmbedded && (hasCluster || error !== undefined) && <CoursePage />
}
