import { expect, test } from "vitest"
import type { Status } from "../../core/api/meta.ts"
import { base64Url } from "../../core/base/base64.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import { ApiWorld } from "../../dev/testing/apiserver.ts"

// The expected responses are those of a real 1.36 server.

const configMaps = "/api/v1/namespaces/default/configmaps"
const deployments = "/apis/apps/v1/namespaces/default/deployments"

function responsesOf(
  world: ApiWorld,
  requests: readonly (readonly [method: HttpRequest["method"], path: string, body?: object | string, type?: string])[],
): string[] {
  return requests.map(([method, path, body, type]) => {
    const { status, body: response, headers } = world.request(method, path, body, type)
    const { message, reason = "" } = (
      typeof response === "string" ? { message: response.trim() } : response
    ) as Partial<Status>
    return [`${status} ${reason} ${message ?? "well"}`, ...(headers["warning"] ? [headers["warning"]] : [])].join(" | ")
  })
}

const none = "404 NotFound the server could not find the requested resource"
const notAllowed = "405 MethodNotAllowed the server does not allow this method on the requested resource"
const noPage = "404  404 page not found"

test.each([
  ["GET", "/api/v1/proxy/namespaces/default/services/web/", none],
  ["POST", "/api/v1/proxy/namespaces/default/services/web/", none],
  ["GET", "/api/v1/proxy/nodes", none],
  ["GET", "/api/v1/namespaces/default/services/web/status/more", none],
  ["GET", "/api/v1/namespaces/default/pods/web/log/more", none],
  ["GET", "/api/v1/namespaces/default/bindings/x", none],
  ["GET", "/api/v1/namespaces/default/bindings", notAllowed],
  ["GET", "/api/v1/watch/namespaces/default/services/web/status", none],
  ["GET", "/api/v1/watch/componentstatuses", none],
  ["POST", "/api/v1/watch/namespaces/default/services", notAllowed],
  ["DELETE", "/api/v1/watch/namespaces/default/services/web", notAllowed],
] as const)("%s %s is a 404 if the path has no route, and otherwise a 405", (method, path, expected) => {
  expect(responsesOf(new ApiWorld(), [[method, path]])).toEqual([expected])
})

test("unknown paths and methods get the error of the closest handler", () => {
  expect(
    responsesOf(new ApiWorld(), [
      ["GET", "/nope"],
      ["GET", "/apis/nope"],
      ["GET", "/apis/nope/v1"],
      ["GET", "/apis/nope.io/v1/foos"],
      ["GET", "/api/v2"],
      ["GET", "/apis/apps/v2"],
      ["GET", "/apis/apps/v2/deployments"],
      ["GET", "/api/v1/nope"],
      ["GET", "/api/v1/pods/x"],
      ["PUT", "/api/v1/pods/x", {}],
      ["POST", "/api/v1/pods", {}],
      ["DELETE", "/api/v1/configmaps"],
      ["DELETE", "/api/v1/namespaces"],
      ["PATCH", configMaps, {}],
      ["POST", `${configMaps}/x`, {}],
      ["GET", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"],
      ["POST", "/version"],
    ]),
  ).toEqual([
    noPage,
    noPage,
    noPage,
    noPage,
    none,
    none,
    none,
    none,
    none,
    none,
    notAllowed,
    notAllowed,
    notAllowed,
    notAllowed,
    notAllowed,
    notAllowed,
    notAllowed,
  ])
})

test("an object of the wrong kind gets an error that depends on whether its kind is registered", () => {
  expect(
    responsesOf(new ApiWorld(), [
      ["POST", configMaps, { kind: "Pod", metadata: { name: "x" } }],
      ["POST", deployments, { apiVersion: "v1", kind: "Pod", metadata: { name: "x" } }],
      ["POST", configMaps, { apiVersion: "v2", kind: "ConfigMap", metadata: { name: "x" } }],
      ["POST", configMaps, { apiVersion: "foo/v1", kind: "Foo", metadata: { name: "x" } }],
      [
        "POST",
        "/apis/events.k8s.io/v1/namespaces/default/events",
        { apiVersion: "v1", kind: "Event", metadata: { name: "x" } },
      ],
    ]),
  ).toEqual(
    [
      'Pod in version "v1" cannot be handled as a ConfigMap: converting (v1.Pod) to (core.ConfigMap): unknown conversion',
      'Pod in version "v1" cannot be handled as a Deployment: converting (v1.Pod) to (apps.Deployment): unknown conversion',
      'ConfigMap in version "v2" cannot be handled as a ConfigMap: no kind "ConfigMap" is registered for version "v2" in scheme "pkg/runtime/scheme.go:111"',
      'Foo in version "v1" cannot be handled as a ConfigMap: no kind "Foo" is registered for version "foo/v1" in scheme "pkg/runtime/scheme.go:111"',
      "the API version in the data (v1) does not match the expected API version (events.k8s.io/v1)",
    ].map((message) => `400 BadRequest ${message}`),
  )
})

test("an error response also carries warnings", () => {
  expect(
    responsesOf(new ApiWorld(), [
      [
        "POST",
        "/api/v1/namespaces/default/pods",
        { zz: 1, metadata: { name: "p" }, spec: { containers: [{ name: "c", image: "x", foo: 1 }] } },
      ],
    ]),
  ).toEqual([
    '403 Forbidden pods "p" is forbidden: error looking up service account default/default: serviceaccount "default" not found | 299 - "unknown field \\"zz\\"", 299 - "unknown field \\"spec.containers[0].foo\\""',
  ])
})

test("a forged or malformed continue token is rejected", () => {
  const token = (value: object): string => base64Url(JSON.stringify(value))
  const v = "meta.k8s.io/v1"
  expect(
    responsesOf(
      new ApiWorld(),
      [
        "!!!",
        "abc_",
        token({ v, rv: 0, start: "x" }),
        token({ v: "x", rv: 5, start: "x" }),
        token({ v, rv: 5, start: "" }),
        token({ v, rv: 5, start: "../x" }),
      ].map((each) => ["GET", `${configMaps}?continue=${each}`]),
    ),
  ).toEqual(
    [
      "illegal base64 data at input byte 0",
      "invalid character 'i' looking for beginning of value",
      `incorrect encoded start resourceVersion (version ${v})`,
      "server does not recognize this encoded version x",
      `encoded start key empty (version ${v})`,
      "../x",
    ].map((why) => `400 BadRequest invalid continue token: continue key is not valid: ${why}`),
  )
})

test("malformed patches are rejected with the messages of Go's decoder", () => {
  const world = new ApiWorld()
  world.object("POST", configMaps, { metadata: { name: "x" } })
  const [merge, strategic, json] = [
    "application/merge-patch+json",
    "application/strategic-merge-patch+json",
    "application/json-patch+json",
  ] as const
  const map = "Go value of type map[string]interface {}"
  expect(
    responsesOf(world, [
      ["PATCH", `${configMaps}/x`, [1], strategic],
      ["PATCH", `${configMaps}/x`, [1], merge],
      ["PATCH", `${configMaps}/x`, '"x"', merge],
      ["PATCH", `${configMaps}/x`, "", merge],
      ["PATCH", `${configMaps}/x`, [1], json],
      ["PATCH", `${configMaps}/x`, {}, json],
    ]),
  ).toEqual(
    [
      `json: cannot unmarshal array into ${map}`,
      `error decoding patch: json: cannot unmarshal array into ${map}`,
      `error decoding patch: json: cannot unmarshal string into ${map}`,
      "error decoding patch: unexpected end of JSON input",
      "error decoding patch: json: cannot unmarshal number into Go value of type handlers.jsonPatchOp",
      "error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp",
    ].map((message) => `400 BadRequest ${message}`),
  )
})
