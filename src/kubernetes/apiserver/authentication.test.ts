import { expect, test } from "vitest"
import type { ApiObject, Status } from "../../core/api/meta.ts"
import { ApiWorld } from "../../dev/testing/apiserver.ts"

const noUser = { name: "", groups: [] }

/** Sends a request with this Authorization header, and formats the response as one line. */
function statusLine(world: ApiWorld, path: string, authorization?: string, method: "GET" | "POST" = "GET"): string {
  const n = world.send(method, path, undefined, {
    user: noUser,
    ...(authorization === undefined ? {} : { headers: { authorization } }),
  })
  world.run(0.5)
  const { status, body } = world.response(n) as { status: number; body: unknown }
  return status === 200 ? "200" : `${status} ${(body as Status).message}`
}

test("a bearer token identifies the user, an unknown token gets a 401, and anonymous users can read only public paths", () => {
  const world = new ApiWorld()
  expect(statusLine(world, "/api/v1/pods", "Bearer admin-token")).toBe("200")
  expect(world.audit.at(-1)).toMatchObject({ user: "kubernetes-admin" })
  expect(statusLine(world, "/version", "Bearer x")).toBe("401 Unauthorized")
  expect(["/version", "/healthz", "/livez", "/readyz"].map((path) => statusLine(world, path))).toEqual([
    "200",
    "200",
    "200",
    "200",
  ])
  expect(statusLine(world, "/api/v1/pods", "Basic YTpi")).toBe(
    '403 pods is forbidden: User "system:anonymous" cannot list resource "pods" in API group "" at the cluster scope',
  )
  expect(statusLine(world, "/api/v1/namespaces/default/pods")).toBe(
    '403 pods is forbidden: User "system:anonymous" cannot list resource "pods" in API group "" in the namespace "default"',
  )
  expect(statusLine(world, "/apis/apps/v1/namespaces/default/deployments/x/scale")).toBe(
    '403 deployments.apps "x" is forbidden: User "system:anonymous" cannot get resource "deployments/scale" in API group "apps" in the namespace "default"',
  )
  expect(statusLine(world, "/api")).toBe('403 forbidden: User "system:anonymous" cannot get path "/api"')
  expect(statusLine(world, "/version", undefined, "POST")).toBe(
    '403 forbidden: User "system:anonymous" cannot post path "/version"',
  )
  expect(world.audit.at(-1)).toMatchObject({ user: "system:anonymous", code: 403 })
})

test("an invalid token is rejected even if the request also sets its `user` field", () => {
  const world = new ApiWorld()
  const n = world.send("GET", "/api/v1/pods", undefined, { headers: { authorization: "Bearer x" } })
  world.run(0.5)
  expect(world.response(n)).toMatchObject({ status: 401, body: { reason: "Unauthorized" } })
})

test("a ServiceAccount token works until it expires or its account is deleted", () => {
  const world = new ApiWorld()
  world.account()
  const token = (seconds: number): string => {
    const made = world.object("POST", "/api/v1/namespaces/default/serviceaccounts/default/token", {
      apiVersion: "authentication.k8s.io/v1",
      kind: "TokenRequest",
      spec: { expirationSeconds: seconds },
    })
    return (made as ApiObject & { status: { token: string } }).status.token
  }
  const [short, long] = [token(600), token(3_600)]
  expect(statusLine(world, "/api", `Bearer ${short}`)).toBe("200")
  expect(world.audit.at(-1)).toMatchObject({ user: "system:serviceaccount:default:default" })
  expect(statusLine(world, "/api", `Bearer ${short.replace(/.$/, "x")}`)).toBe("401 Unauthorized")
  const claims = short.split(".")[1]
  const withSignature = (text: string): string => `Bearer e30.${claims}.${Buffer.from(text).toString("base64url")}`
  expect(statusLine(world, "/api", withSignature(""))).toBe("401 Unauthorized")
  expect(statusLine(world, "/api", withSignature("simulated, not signed")), "an earlier release's token").toBe("200")
  // A token is accepted for another minute, in case clocks differ.
  world.run(661)
  expect([short, long].map((each) => statusLine(world, "/api", `Bearer ${each}`))).toEqual(["401 Unauthorized", "200"])
  world.request("DELETE", "/api/v1/namespaces/default/serviceaccounts/default")
  expect(statusLine(world, "/api", `Bearer ${long}`)).toBe("401 Unauthorized")
})
