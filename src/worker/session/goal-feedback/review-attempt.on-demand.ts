export { withReview } from "./review-attempt.ts"
