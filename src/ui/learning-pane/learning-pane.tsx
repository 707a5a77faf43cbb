import { useSyncExternalStore, type ReactNode } from "react"
import { useLibrary } from "../course/library.ts"
import { useWorld } from "../engine/world.ts"
import { openCourseHome } from "../course/navigate.ts"
import { useShownExam } from "../course/shown-exam.ts"
import { lazyComponent } from "../lazy.tsx"
import { isEmbedded } from "../state/is-embedded.ts"
import { useText } from "../text.ts"
import { LessonPane } from "../lesson/lesson-pane.tsx"
import { isLessonCluster, isPractice, onPaneContent, usePaneContent } from "../course/pane-content.ts"
import { Button } from "../widgets/button.tsx"

// A first visit opens a lesson, which needs none of these.
const ScenarioPane = lazyComponent(async () => (await import("./scenario-pane.tsx")).ScenarioPane, {
  placeholder: "late>coming",
})
const PracticePane = lazyComponent(async () => (await import("../scenario/practice/practice-pane.tsx")).PracticePane, {
  placeholder: "late>coming",
})
const ExamPane = lazyComponent(async () => (await import("../exam/exam-pane.tsx")).ExamPane, {
  placeholder: "late>coming",
})
const CourseHome = lazyComponent(async () => (await import("../home/home.tsx")).CourseHome, {
  placeholder: "late>coming",
  heavy: true,
})

/** The pane next to the diagram. An embed has no pages, so it shows the course here when nothing else is open. */
export function LearningPane(): ReactNode {
  const content = usePaneContent()
  const isOfLesson = useSyncExternalStore(onPaneContent, isLessonCluster)
  const isPractising = useSyncExternalStore(onPaneContent, isPractice)
  const exam = useShownExam()
  const hasCluster = useWorld(({ booted }) => booted !== undefined)
  const { error } = useLibrary()
  if (exam) return <ExamPane exam={exam} />
  if (content === "scenario") return isPractising ? <PracticePane /> : <ScenarioPane isOfLesson={isOfLesson} />
  if (content === "lesson") return <LessonPane />
  if (!isEmbedded) return <NothingOpen />
  // Until an embed has a cluster, its own lesson or scenario is still on the way.
  return (hasCluster || error !== undefined) && <CourseHome />
}

function NothingOpen(): ReactNode {
  const t = useText()
  return (
    <div className="grid justify-items-start gap-2 p-4">
      <p>{t("course>nothingOpen")}</p>
      <Button variant="primary" onClick={openCourseHome}>
        {t("course>browse")}
      </Button>
    </div>
  )
}
