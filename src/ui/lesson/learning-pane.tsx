import { useWorld } from "../engine/world.ts"
import { ExamPane } from "../exam/exam-pane.tsx"
import { useShownExam } from "../exam/shown-exam.ts"
import { useSavedClusters } from "../saved-clusters/state.ts"
import { useScenarioStore } from "../scenario/scenario-store.ts"
import { ScenarioPane } from "../scenario/scenario-pane.tsx"
import { useLessonStore } from "./lesson-store.ts"
import { LessonPane } from "./lesson-pane.tsx"
import { useProgress } from "./progress.ts"

/**
 * The pane next to the diagram. It shows the exam if there is one. Otherwise it shows the open lesson, or else a
 * scenario that is chosen or running, or else the course page.
 */
export function LearningPane() {
  const here = useSavedClusters(({ id }) => id)
  const hasScenarioRun = useWorld(({ scenarioRun }) => scenarioRun !== undefined)
  const isLesson = useLessonStore(
    ({ lesson, preparing, problems }) => lesson !== undefined || preparing || problems.length > 0,
  )
  // Also check whether the running scenario belongs to a lesson. A shared link may open the cluster of another user's
  // lesson, which is not in this user's progress.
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
