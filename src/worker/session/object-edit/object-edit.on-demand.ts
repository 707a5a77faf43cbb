export { answerObjectEdit } from "./object-edit.ts"
