export { answerChanges } from "./answer.ts"
