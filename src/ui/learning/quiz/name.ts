/** The exam's name in links and in the learner's progress. */
export const quizName = "kcna"
