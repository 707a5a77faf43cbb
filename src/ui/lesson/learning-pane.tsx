import { useWorld } from "../engine/world.ts"
import { ExamPane } from "../exam/exam-pane.tsx"
import { useShownExam } from "../exam/shown-exam.ts"
import { useKeeping } from "../keep/keeping.ts"
import { usePlaybook } from "../scenario/playbook.ts"
import { ScenarioPane } from "../scenario/scenario-pane.tsx"
import { useClassroom } from "./classroom.ts"
import { LessonPane } from "./lesson-pane.tsx"
import { useLearnt } from "./progress.ts"

/** The pane next to the diagram. It shows an exam, a scenario from any source, or lessons. */
export function LearningPane() {
  const here = useKeeping(({ id }) => id)
  const isPlayed = useWorld(({ play }) => play !== undefined)
  const isLesson = useClassroom(
    ({ lesson, preparing, problems }) => lesson !== undefined || preparing || problems.length > 0,
  )
  // A link may open the cluster of another user's lesson.
  const playsLesson = useWorld(({ play }) => play?.isOfLesson === true)
  const isOfLesson =
    useLearnt(({ journeys }) => Object.values(journeys).some(({ cluster }) => cluster !== "" && cluster === here)) ||
    playsLesson
  const wanted = usePlaybook(
    ({ chosen, broken, preparing, directs, left }) =>
      chosen !== undefined ||
      broken !== undefined ||
      preparing ||
      ((directs || (isPlayed && !isOfLesson)) && left !== here),
  )
  const exam = useShownExam()
  if (exam) return <ExamPane exam={exam} />
  return wanted && !isLesson ? <ScenarioPane isOfLesson={isOfLesson} /> : <LessonPane />
}
