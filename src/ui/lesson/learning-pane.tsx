import { useWorld } from "../engine/world.ts"
import { ExamPane } from "../exam/exam-pane.tsx"
import { useShownExam } from "../exam/shown-exam.ts"
import { useSavedClusters } from "../saved-clusters/state.ts"
import { useScenarioStore } from "../scenario/scenario-store.ts"
import { ScenarioPane } from "../scenario/scenario-pane.tsx"
import { useLessonStore } from "./lesson-store.ts"
import { LessonPane } from "./lesson-pane.tsx"
import { useProgress } from "./progress.ts"

/** The pane next to the diagram. It shows an exam, a scenario from any source, or lessons. */
export function LearningPane() {
  const here = useSavedClusters(({ id }) => id)
  const hasScenarioRun = useWorld(({ scenarioRun }) => scenarioRun !== undefined)
  const isLesson = useLessonStore(
    ({ lesson, preparing, problems }) => lesson !== undefined || preparing || problems.length > 0,
  )
  // A link may open the cluster of another user's lesson.
  const playsLesson = useWorld(({ scenarioRun }) => scenarioRun?.isOfLesson === true)
  const isOfLesson =
    useProgress(({ journeys }) => Object.values(journeys).some(({ cluster }) => cluster !== "" && cluster === here)) ||
    playsLesson
  const showsScenario = useScenarioStore(
    ({ chosen, broken, preparing, isInstructorOpen, leftClusterId }) =>
      chosen !== undefined ||
      broken !== undefined ||
      preparing ||
      ((isInstructorOpen || (hasScenarioRun && !isOfLesson)) && leftClusterId !== here),
  )
  const exam = useShownExam()
  if (exam) return <ExamPane exam={exam} />
  return showsScenario && !isLesson ? <ScenarioPane isOfLesson={isOfLesson} /> : <LessonPane />
}
