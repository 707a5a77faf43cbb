export { withReview } from "./review-attempt.ts"
export { reportOnCheck } from "./task-feedback.ts"
export { slipIn } from "./lesson-feedback.ts"
