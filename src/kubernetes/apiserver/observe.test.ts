import { expect, test } from "vitest"
import { viewApiServer } from "./observe.ts"
import { accessReviewIn } from "./verbs/review.ts"

test("an observer sees what the running API server has loaded", () => {
  const config = { audit: { rules: ["rule"] }, encryption: { text: "providers" } }
  const state = { config, etcd: { endpoints: ["10.0.0.10:2379"] } }
  const viewOf = (condition: string) =>
    viewApiServer({ actors: [{ program: "kube-apiserver", condition, state }] } as never)
  expect(viewOf("running")).toMatchObject({
    etcdEndpoints: ["10.0.0.10:2379"],
    auditRules: ["rule"],
    encryptionText: "providers",
  })
  expect(viewOf("ended")).toBeUndefined()
})

test("the audit log keeps the question and the answer only of a user's own access review", () => {
  const user = { name: "ada", groups: ["dev"] }
  const spec = { resourceAttributes: { verb: "get", resource: "pods" } }
  const reviewIn = (kind: string, status: object) => accessReviewIn({ kind, spec, status }, user as never)
  expect(reviewIn("SelfSubjectAccessReview", { allowed: true })).toMatchObject({
    user,
    action: spec.resourceAttributes,
    isAllowed: true,
  })
  expect(reviewIn("SelfSubjectAccessReview", {})?.isAllowed).toBe(false)
  expect(reviewIn("SubjectAccessReview", { allowed: true })).toBeUndefined()
})
