import { expect, test } from "vitest"
import type { Json } from "../../base/json.ts"
import { describeTable } from "../../../dev/testing/tables.ts"
import type { Kind } from "../kind.ts"
import { builtinRegistry } from "../kinds/index.ts"
import { decodeObject } from "../schema/decode.ts"
import { warningsOf } from "./index.ts"

function warningsFor(body: Json): string[] {
  const { apiVersion, kind: name } = body as { apiVersion: string; kind: string }
  const kind = builtinRegistry.byKind(apiVersion, name) as Kind
  const decoded = decodeObject(kind.schema, body)
  if (!decoded.ok) throw new Error(decoded.error)
  kind.defaults(decoded.value.value)
  return warningsOf(kind, decoded.value.value).filter((warning) => !warning.includes("not simulated"))
}

interface Row {
  readonly request: { readonly method: string }
  readonly response: { readonly code: number; readonly body: Json; readonly warning?: string }
}

for (const group of ["core", "apps", "batch", "networking", "storage"])
  describeTable(`rest-${group}`, (cases) => {
    // The table holds only the last Warning header of a response.
    test("created objects get the recorded warning", () => {
      for (const { request, response } of cases as unknown as readonly Row[]) {
        if (request.method !== "POST" || response.code !== 201) continue
        const recorded = response.warning && (JSON.parse(response.warning.slice("299 - ".length)) as string)
        if (/^(unknown field|v1 Endpoints)/.test(recorded ?? "")) continue
        const body = JSON.parse(
          JSON.stringify(response.body)
            .replaceAll('"<time>"', "null")
            .replaceAll(/(Port":)"<assigned>"/g, "$1null"),
        ) as Json
        expect(warningsFor(body).at(-1)).toBe(recorded)
      }
    })
  })

test("a Deployment gets warnings for its name, millibytes and a duplicate port", () => {
  const container = {
    name: "web",
    resources: { limits: { memory: "100m" } },
    ports: [{ containerPort: 80 }, { containerPort: 80 }],
  }
  const spec = { template: { spec: { containers: [container] } } }
  expect(warningsFor({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "a.b" }, spec })).toEqual([
    "metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is recommended: [must not contain dots]",
    'spec.template.spec.containers[0].resources.limits[memory]: fractional byte value "100m" is invalid, must be an integer',
    "spec.template.spec.containers[0].ports[1]: duplicate port definition with spec.template.spec.containers[0].ports[0]",
  ])
})
