import { expect, test } from "vitest"
import type { Status } from "../../core/api/meta.ts"
import { ApiWorld } from "../../dev/testing/apiserver.ts"

const path = "/api/v1/namespaces/default/configmaps"
const configMap =
  '{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"a","name":"b"},"data":{"x":"1","x":"2"},"foo":1}'
const yaml = 'kind: ConfigMap\napiVersion: v1\nmetadata:\n  name: c\ndata:\n  x: "1"\n  x: "2"\nfoo: 3\n'

/**
 * Sends a text body, and formats the response as one line: the code, the error message or stored data, and each
 * warning.
 */
function sendText(
  world: ApiWorld,
  method: "POST" | "PUT" | "PATCH" | "DELETE",
  to: string,
  text: string,
  type: string,
): string {
  const { status, body, headers } = world.request(method, to, text, type)
  const { message, data } = body as unknown as Status & { data?: object }
  return [`${status} ${message ?? JSON.stringify(data)}`, ...(headers["warning"] ?? "").split(/, (?=299)/)]
    .filter(Boolean)
    .join(" | ")
}

test("a text body is parsed by media type, and fieldValidation decides how duplicate and unknown fields are handled", () => {
  const world = new ApiWorld()
  const json = (query: string): string => sendText(world, "POST", path + query, configMap, "application/json")
  expect([json(""), json("?fieldValidation=Strict"), json("?fieldValidation=Ignore&dryRun=All")]).toEqual([
    '201 {"x":"2"} | 299 - "duplicate field \\"metadata.name\\"" | 299 - "duplicate field \\"data.x\\"" | 299 - "unknown field \\"foo\\""',
    '400 ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: duplicate field "metadata.name", duplicate field "data.x", unknown field "foo"',
    expect.stringMatching(/^409 /),
  ])
  const asYaml = (query: string): string => sendText(world, "POST", path + query, yaml, "application/yaml")
  expect([asYaml("?fieldValidation=Strict"), asYaml("")]).toEqual([
    '400 ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: yaml: unmarshal errors:\n  line 7: key "x" already set in map, unknown field "foo"',
    '201 {"x":"2"} | 299 - "line 7: key \\"x\\" already set in map" | 299 - "unknown field \\"foo\\""',
  ])
})

test("patches report duplicate fields, unknown fields and syntax errors", () => {
  const world = new ApiWorld()
  world.object("POST", path, { metadata: { name: "a" } })
  const patches = (type: string, text: string, query = ""): string =>
    sendText(world, "PATCH", `${path}/a${query}`, text, type).replace(/Invalid value: ".*?[^\\]":/, "Invalid value:")
  const twice = '{"data":{"a":"1","a":"2"},"foo":1}'
  expect([
    patches("application/merge-patch+json", twice),
    patches("application/merge-patch+json", twice, "?fieldValidation=Strict"),
    patches("application/strategic-merge-patch+json", twice, "?fieldValidation=Strict"),
    patches(
      "application/json-patch+json",
      '[{"op":"add","path":"/foo","value":1,"value":2}]',
      "?fieldValidation=Strict",
    ),
    ...["application/merge-patch+json", "application/strategic-merge-patch+json", "application/json-patch+json"].map(
      (type) => patches(type, "xx"),
    ),
    patches("application/json", "{}"),
    patches("application/apply-patch+yaml", "{}"),
  ]).toEqual([
    '200 {"a":"2"} | 299 - "duplicate field \\"data.a\\"" | 299 - "unknown field \\"foo\\""',
    '422  "" is invalid: patch: Invalid value: strict decoding error: duplicate field "data.a", unknown field "foo"',
    '422  "" is invalid: patch: Invalid value: strict decoding error: duplicate field "data.a", unknown field "foo"',
    '422  "" is invalid: patch: Invalid value: strict decoding error: json patch duplicate field "[0].value", unknown field "foo"',
    "400 error decoding patch: invalid character 'x' looking for beginning of value",
    "400 invalid character 'x' looking for beginning of value",
    "400 error decoding patch: invalid character 'x' looking for beginning of value",
    "415 415: Unsupported Media Type",
    '422 PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch',
  ])
})

test("an unparsable body is rejected with a real server's message", () => {
  const world = new ApiWorld()
  world.object("POST", path, { metadata: { name: "a" } })
  const lead =
    "400 the object provided is unrecognized (must be of type ConfigMap): couldn't get version/kind; json parse error:"
  const struct = String.raw`into Go value of type struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }`
  expect(
    ["k8s", "", "[]", '"x"', "12", "null"].map((text) => sendText(world, "POST", path, text, "application/json")),
  ).toEqual([
    `${lead} invalid character 'k' looking for beginning of value (6b3873)`,
    `${lead} unexpected end of JSON input (<empty>)`,
    `${lead} json: cannot unmarshal array ${struct} (5b5d)`,
    `${lead} json: cannot unmarshal string ${struct} (227822)`,
    `${lead} json: cannot unmarshal number ${struct} (3132)`,
    '422 ConfigMap "" is invalid: metadata.name: Required value: name or generateName is required',
  ])
  expect(sendText(world, "POST", path, "kind: ConfigMap\napiVersion: v1\n- x\n", "application/yaml")).toMatch(
    /^400 the object provided is unrecognized \(must be of type ConfigMap\): yaml: line \d: .* \(6b696e643a20436f6e6669674d61700a61706956657273696f6e3a207631 \.\.\.\)$/,
  )
  expect(
    ["application/vnd.kubernetes.protobuf", "application/cbor", "text/plain"].map((type) =>
      sendText(world, "PUT", `${path}/a`, "k8s", type),
    ),
  ).toEqual(
    Array(3).fill(
      "415 the body of the request was in an unknown format - accepted media types include: application/json, application/yaml",
    ),
  )
  expect(sendText(world, "DELETE", `${path}/a`, "xx", "application/json")).toBe(
    "400 couldn't get version/kind; json parse error: invalid character 'x' looking for beginning of value",
  )
  expect(
    sendText(
      world,
      "DELETE",
      `${path}/a`,
      '{"kind":"DeleteOptions","apiVersion":"v1","dryRun":["All"]}',
      "application/json",
    ),
  ).toBe("200 undefined")
})
