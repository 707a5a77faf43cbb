import * as fc from "fast-check"
import { test } from "vitest"
import type { Json, JsonObject } from "../../base/json.ts"
import { instant } from "../../base/instant.ts"
import type { Kind } from "../kind.ts"
import type { ApiObject } from "../meta.ts"
import { decodeObject } from "../schema/decode.ts"
import { definitionAt, definitionOf, type Definition, type FieldType, type Scalar } from "../schema/definition.ts"
import { prepareForCreate, prepareForUpdate, validateObject } from "../strategy.ts"
import { caseCount } from "../../../dev/testing/case-count.ts"
import { builtinRegistry } from "./index.ts"

const words = [
  "",
  "a",
  "a/b",
  "x.io",
  "*",
  "Always",
  "In",
  "Exists",
  "Namespaced",
  "/",
  "[",
  "self.a",
  "constructor",
  "10.0.0.0/8",
]
const samples: Readonly<Record<Scalar, readonly Json[]>> = {
  string: words,
  bool: [true, false],
  int32: [0, 1, -1, 70_000],
  int64: [0, 1, -1],
  double: [0, 1.5],
  quantity: ["1", "0", "-1", "1Gi", "1m"],
  intOrString: [1, -1, "50%", "x"],
  time: ["2026-01-01T00:00:00Z"],
  microTime: ["2026-01-01T00:00:00.000000Z"],
  bytes: ["YQ=="],
  any: [{}, [], "x", { type: "object" }],
}
const depthMax = 9

/** Generates objects that match their schema but are otherwise arbitrary. */
class ObjectGenerator {
  readonly #draw: fc.GeneratorValue

  constructor(draw: fc.GeneratorValue) {
    this.#draw = draw
  }

  write({ kind, apiVersion, schema }: Kind): ApiObject | undefined {
    const { metadata, ...fields } = this.#object(definitionOf(schema), 0)
    const { labels = {}, annotations = {} } = (metadata ?? {}) as JsonObject
    const decoded = decodeObject(schema, {
      ...fields,
      kind,
      apiVersion,
      metadata: { name: "a", uid: "u", labels, annotations },
    })
    return decoded.ok ? decoded.value.value : undefined
  }

  #object({ fields }: Definition, depth: number): JsonObject {
    const chance = depth < 2 ? 75 : fields.size > 25 ? 12 : 55
    const chosen = [...fields].filter(() => depth < depthMax && this.#below(100) < chance)
    return Object.fromEntries(chosen.map(([name, { type }]) => [name, this.#value(type, depth)]))
  }

  #value(type: FieldType, depth: number): Json {
    if (type.is === "ref") return this.#object(definitionAt(type.number), depth + 1)
    if (type.is === "list") return Array.from({ length: this.#below(3) }, () => this.#value(type.of, depth + 1))
    if (type.is === "map")
      return Object.fromEntries(
        Array.from({ length: this.#below(3) }, () => [this.#one(words) as string, this.#value(type.of, depth + 1)]),
      )
    return this.#one(samples[type.is])
  }

  readonly #below = (max: number): number => this.#draw(fc.nat, { max: max - 1 })
  readonly #one = (list: readonly Json[]): Json => list[this.#below(list.length)] as Json
}

test.each(builtinRegistry.kinds.filter(({ schema }) => schema !== "").map((kind) => [kind.kind, kind] as const))(
  "defaulting and validation of an arbitrary %s never throw",
  async (_, kind) => {
    await fc.assert(
      fc.property(fc.gen(), (draw) => {
        const generator = new ObjectGenerator(draw)
        const [old, next] = [generator.write(kind), generator.write(kind)]
        if (!old || !next) return
        const context = { subresource: "", now: instant(0) }
        for (const object of [old, next]) kind.defaults(object)
        prepareForCreate(kind, old, context)
        validateObject(kind, old, undefined, context)
        for (const subresource of ["", ...kind.subresources.filter((name) => name === "status" || name === "resize")]) {
          const draft = structuredClone(next)
          prepareForUpdate(kind, draft, old, { ...context, subresource })
          validateObject(kind, draft, old, { ...context, subresource })
          kind.warnings(draft, old)
        }
      }),
      // Report a failing object as generated, because shrinking takes minutes.
      { numRuns: caseCount(60), endOnFailure: true },
    )
  },
)
