// An activity is the sandbox, or one lesson, drill, incident or exam attempt. Each has its own text in the editor.

export const lessonActivity = (id: string): string => `lesson/${id}`

export const isLessonActivity = (activity: string): boolean => activity.startsWith(lessonActivity(""))

export const scenarioActivity = (name: string): string => `scenario/${name}`

/** An attempt must not start with the answers of an earlier attempt, or of another student at this computer. */
export const examActivity = (name: string, student: string, attempt: number): string =>
  `exam/${name}/${student}/${attempt}`

export const isExamActivity = (activity: string): boolean => activity.startsWith("exam/")
