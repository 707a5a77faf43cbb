import { readQuestions, type Question } from "../../../teaching/practice/questions/bank.ts"

const files = import.meta.glob<string>("./*.yaml", {
  base: "../../../../lessons/practice/questions",
  query: "?raw",
  import: "default",
  eager: true,
})

export const questions: readonly Question[] = readQuestions((path) => files[`./${path}`] ?? "")

export const questionNamed = (id: string): Question | undefined => questions.find((question) => question.id === id)
