export { testManifest } from "../../teaching/resilience/test-manifest.ts"
export { grade } from "../grading/grade.ts"
export { verify } from "../grading/verify.ts"
export { checkDraft, tryDraftLazily } from "./check-draft.ts"
