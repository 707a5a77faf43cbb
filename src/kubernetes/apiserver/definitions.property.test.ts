import * as fc from "fast-check"
import { expect, test } from "vitest"
import type { Json, JsonObject } from "../../core/base/json.ts"
import { ApiWorld } from "../../dev/testing/apiserver.ts"

const definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
const widgets = "/apis/example.com/v1/namespaces/default/widgets"

const word = fc.constantFrom(
  "",
  "a",
  "b",
  "spec",
  "status",
  "metadata",
  "kind",
  "apiVersion",
  "constructor",
  "__proto__",
  "widgets",
  "Widget",
  "example.com",
  "v1",
  ".spec.a",
  "[",
  "a.b",
)
const value: fc.Arbitrary<Json> = fc.letrec<{ value: Json }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom<Json>(null, true, 0, 1, -1.5, 1e300, "", "a", "2026-01-01", "5%"),
    word,
    fc.array(tie("value"), { maxLength: 3 }),
    fc.dictionary(word, tie("value"), { maxKeys: 4 }),
  ),
})).value

const rule = fc.constantFrom(
  "self == oldSelf",
  "self.a == 1",
  "self.all(x, x == 'a')",
  "size(self) > 1 / 0",
  "self.?a.orValue(1) == 1",
  "has(self.a) && self.a.matches('(')",
  "self.map(x, x).sort() == []",
  "self +",
  "oldSelf.hasValue()",
  "string(self) == 'a'",
)
const plain = {
  type: fc.constantFrom("object", "object", "object", "string", "integer", "number", "boolean", "array", "null", ""),
  format: fc.constantFrom("date-time", "byte", "int32", "duration", "odd"),
  default: value,
  nullable: fc.boolean(),
  enum: fc.array(value, { maxLength: 3 }),
  pattern: fc.constantFrom("^a+$", "(", "(a*)*b"),
  minimum: fc.constantFrom(0, 1e300),
  multipleOf: fc.constantFrom(0, 0.1, 3),
  maxLength: fc.constantFrom(-1, 0, 3),
  required: fc.array(word, { maxLength: 2 }),
  "x-kubernetes-int-or-string": fc.boolean(),
  "x-kubernetes-preserve-unknown-fields": fc.constant(true),
  "x-kubernetes-embedded-resource": fc.boolean(),
  "x-kubernetes-list-type": fc.constantFrom("set", "map", "atomic"),
  "x-kubernetes-list-map-keys": fc.array(word, { maxLength: 2 }),
  "x-kubernetes-validations": fc.array(
    fc.record({ rule, messageExpression: rule, optionalOldSelf: fc.boolean() }, { requiredKeys: ["rule"] }),
    { maxLength: 2 },
  ),
}

/** Generates OpenAPI schemas. Each gets only a few keywords, because a schema with many is almost always rejected. */
function schemaOf(depth: number): fc.Arbitrary<JsonObject> {
  const inner = depth > 0 ? schemaOf(depth - 1) : fc.constant<JsonObject>({ type: "string" })
  const all = {
    ...plain,
    properties: fc.dictionary(word, inner, { maxKeys: 3 }),
    items: inner,
    additionalProperties: inner,
    not: inner,
    allOf: fc.array(inner, { maxLength: 2 }),
    oneOf: fc.array(inner, { maxLength: 2 }),
  }
  const pair = fc.uniqueArray(fc.constantFrom(...(Object.keys(all) as (keyof typeof all)[])), { maxLength: 3 })
  return pair.chain(
    (names) =>
      fc.record(
        { type: plain.type, ...Object.fromEntries(names.map((name) => [name, all[name]])) },
        { noNullPrototype: true },
      ) as fc.Arbitrary<JsonObject>,
  )
}
const schema = schemaOf(3)

test("the server responds to arbitrary CRDs and custom objects without crashing @slow", async () => {
  let established = 0
  await fc.assert(
    fc.property(
      fc.dictionary(fc.constantFrom("spec", "status", "a"), schema),
      value,
      value,
      fc.array(value, { maxLength: 3 }),
      (properties, columns, status, specs) => {
        const world = new ApiWorld()
        const version = {
          name: "v1",
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: "object", properties } },
          subresources: { status: {}, scale: { specReplicasPath: ".spec.a", statusReplicasPath: ".status.a" } },
        }
        const definition = {
          apiVersion: "apiextensions.k8s.io/v1",
          kind: "CustomResourceDefinition",
          metadata: { name: "widgets.example.com" },
          spec: {
            group: "example.com",
            scope: "Namespaced",
            names: { kind: "Widget", plural: "widgets" },
            versions: [version],
          },
        }
        world.request("POST", definitions, {
          ...definition,
          spec: { ...definition.spec, versions: [{ ...version, additionalPrinterColumns: columns }] },
        })
        world.request("POST", definitions, definition)
        world.run(3)
        for (const spec of specs) {
          world.request("POST", widgets, {
            apiVersion: "example.com/v1",
            kind: "Widget",
            metadata: { name: "a" },
            spec,
            status: spec,
          })
          world.request("PATCH", `${widgets}/a`, { spec, a: spec }, "application/merge-patch+json")
          for (const part of ["status", "scale"])
            world.request(
              "PATCH",
              `${widgets}/a/${part}`,
              { status: spec, spec: { replicas: 3 } },
              "application/merge-patch+json",
            )
        }
        if (
          world.request("GET", widgets, undefined, undefined, {
            accept: "application/json;as=Table;v=v1;g=meta.k8s.io",
          }).status === 200
        )
          established++
        world.request("PATCH", `${definitions}/widgets.example.com/status`, { status }, "application/merge-patch+json")
        world.run(1)
        world.request("GET", widgets)
        world.request("DELETE", `${definitions}/widgets.example.com`)
        world.run(2)
        expect(world.request("GET", "/apis").status).toBe(200)
      },
    ),
    { numRuns: 150, endOnFailure: true },
  )
  expect(established).toBeGreaterThan(10)
})
