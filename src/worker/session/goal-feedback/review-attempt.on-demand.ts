export { withReview } from "./review-attempt.ts"
export { reportOnCheck } from "./task-feedback.ts"
export { compareWithLesson } from "./lesson-feedback.ts"
