import type { JsonObject } from "../../base/json.ts"
import type { Operation, Route } from "./operations.ts"

export const info = { title: "Kubernetes", version: "1.36" }
export const security = {
  BearerToken: { type: "apiKey", description: "Bearer Token authentication", name: "authorization", in: "header" },
}

export const json = "application/json"

const content = (schema: string): JsonObject => ({
  [json]: { schema: { $ref: `#/components/schemas/${schema}` } },
  "application/yaml": { schema: { $ref: `#/components/schemas/${schema}` } },
})
export const patchTypes = [
  "application/apply-patch+yaml",
  "application/json-patch+json",
  "application/merge-patch+json",
  "application/strategic-merge-patch+json",
]

export const reasons: Readonly<Record<number, string>> = { 200: "OK", 201: "Created", 202: "Accepted" }

export const gvk = ({ about }: Operation): JsonObject => ({
  group: about.group,
  version: about.version,
  kind: about.kind,
})

export function pathItem({ names, operations }: Route): JsonObject {
  const inPath = [
    ...names.map((name) => ({ name, in: "path", required: true, schema: { type: "string", uniqueItems: true } })),
    { name: "pretty", in: "query", schema: { type: "string", uniqueItems: true } },
  ]
  return {
    ...Object.fromEntries(operations.map((operation) => [operation.method, operationOf(operation)])),
    parameters: inPath,
  }
}

function operationOf(operation: Operation): JsonObject {
  const { query, id, tag, description, body, response, codes, action } = operation
  const bodies =
    action === "patch"
      ? Object.fromEntries(patchTypes.map((type) => [type, { schema: { $ref: `#/components/schemas/${body}` } }]))
      : { "*/*": { schema: { $ref: `#/components/schemas/${body}` } } }
  const responses = codes.map((code) => [
    String(code),
    { description: reasons[code] as string, ...(response === undefined ? {} : { content: content(response) }) },
  ])
  return {
    tags: [tag],
    description,
    operationId: id,
    parameters: query.map(({ name, type }) => ({ name, in: "query", schema: { type, uniqueItems: true } })),
    ...(body === undefined
      ? {}
      : { requestBody: { content: bodies, ...(action.startsWith("delete") ? {} : { required: true }) } }),
    responses: { ...(Object.fromEntries(responses) as JsonObject), "401": { description: "Unauthorized" } },
    "x-kubernetes-action": action,
    "x-kubernetes-group-version-kind": gvk(operation),
  }
}
