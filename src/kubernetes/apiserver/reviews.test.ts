import { expect, test } from "vitest"
import type { ApiObject } from "../../core/api/meta.ts"
import { ApiWorld } from "../../dev/testing/apiserver.ts"

const access = "/apis/authorization.k8s.io/v1"
const identity = "/apis/authentication.k8s.io/v1"
const statusOf = (object: ApiObject): unknown => {
  const { message, status } = object as unknown as { message?: string; status: unknown }
  return message ?? status
}

test("access reviews report what RBAC allows, and are not stored", () => {
  const world = new ApiWorld()
  const before = world.object("GET", "/api/v1/namespaces").metadata
  const review = (kind: string, spec: object, path = access): unknown =>
    statusOf(world.object("POST", `${path}/${kind}`, { spec }))
  const anonymous = { user: "system:anonymous", groups: ["system:unauthenticated"] }
  expect([
    review("selfsubjectaccessreviews", { resourceAttributes: { verb: "get", resource: "pods" } }),
    review("subjectaccessreviews", { ...anonymous, nonResourceAttributes: { verb: "get", path: "/api" } }),
    review("subjectaccessreviews", { ...anonymous, nonResourceAttributes: { verb: "get", path: "/version" } }),
    review("namespaces/default/localsubjectaccessreviews", {
      ...anonymous,
      resourceAttributes: { verb: "get", resource: "pods", namespace: "default" },
    }),
    review("selfsubjectaccessreviews", {}),
  ]).toEqual([
    { allowed: true },
    { allowed: false },
    { allowed: true, reason: expect.stringContaining("system:public-info-viewer") as string },
    { allowed: false },
    '.authorization.k8s.io "" is invalid: spec.resourceAttributes: Invalid value: null: exactly one of nonResourceAttributes or resourceAttributes must be specified',
  ])
  expect(review("selfsubjectrulesreviews", { namespace: "default" })).toEqual({
    resourceRules: expect.arrayContaining([{ verbs: ["*"], apiGroups: ["*"], resources: ["*"] }]) as unknown,
    nonResourceRules: expect.arrayContaining([{ verbs: ["*"], nonResourceURLs: ["*"] }]) as unknown,
    incomplete: false,
  })
  expect(world.object("GET", "/api/v1/namespaces").metadata).toEqual(before)
})

test("SelfSubjectReview identifies the caller, and TokenReview the user of a token", () => {
  const world = new ApiWorld()
  world.account()
  expect(world.object("POST", `${identity}/selfsubjectreviews`, {})).toMatchObject({
    kind: "SelfSubjectReview",
    metadata: { creationTimestamp: expect.any(String) as string },
    status: { userInfo: { username: "kubernetes-admin" } },
  })
  const made = world.object("POST", "/api/v1/namespaces/default/serviceaccounts/default/token", {
    spec: {},
  }) as ApiObject & { status: { token: string } }
  const reviewToken = (token: string): unknown =>
    statusOf(world.object("POST", `${identity}/tokenreviews`, { spec: { token } }))
  expect([reviewToken("admin-token"), reviewToken(made.status.token), reviewToken("xx")]).toMatchObject([
    { authenticated: true, user: { username: "kubernetes-admin" } },
    { authenticated: true, user: { username: "system:serviceaccount:default:default" } },
    { user: {}, error: "invalid bearer token" },
  ])
  world.request("DELETE", "/api/v1/namespaces/default/serviceaccounts/default")
  expect(reviewToken(made.status.token)).toEqual({
    user: {},
    error: '[invalid bearer token, serviceaccounts "default" not found]',
  })
})
