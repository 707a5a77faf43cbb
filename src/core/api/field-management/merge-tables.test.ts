import { expect, test } from "vitest"
import { parse } from "yaml"
import type { Json } from "../../base/json.ts"
import { describeTable, readTable } from "../../../dev/testing/tables.ts"
import { pathsOf, union, type FieldSet } from "./field-set.ts"
import { deducedType, fieldType, type MergeType } from "./merge-type.ts"
import { applyConfiguration, transfer, type Owner, type Scope } from "./ownership.ts"
import { whyMistyped } from "./type-errors.ts"

/** A type in the schema language of the structured-merge-diff library. */
interface TypeSpec {
  readonly name?: string
  readonly namedType?: string
  readonly elementRelationship?: string
  readonly scalar?: NonNullable<MergeType["scalar"]>
  readonly list?: { elementType: TypeSpec; elementRelationship?: string; keys?: string[] }
  readonly map?: {
    elementType?: TypeSpec
    elementRelationship?: string
    fields?: { name: string; type: TypeSpec; default?: Json }[]
  }
}

interface Row {
  readonly schema: string
  readonly ops: readonly {
    op: string
    APIVersion: string
    manager: string
    object: string
    conflicts?: { $error: string }
  }[]
  readonly object?: string
  readonly managed?: Readonly<Record<string, { apiVersion: string; set: FieldSet }>>
}

/** One type is recursive, so types are built to a fixed depth. */
const depthMax = 10

function typeOf(reference: TypeSpec, types: readonly TypeSpec[], depth = 0): MergeType {
  if (depth > depthMax) return deducedType
  const { scalar, list, map } = types.find(({ name }) => name === reference.namedType) ?? reference
  const inner = (spec: TypeSpec): MergeType => typeOf(spec, types, depth + 1)
  const atomic = (reference.elementRelationship ?? (list ?? map)?.elementRelationship) === "atomic"
  if (list) return { list: { item: inner(list.elementType), atomic, keys: list.keys?.toSorted() ?? [] } }
  if (!map) return { scalar: scalar ?? "untyped" }
  const fields = new Map(map.fields?.map((field) => fieldType(field.name, inner(field.type), field.default)))
  return { map: { atomic, fields, ...(map.elementType && { others: inner(map.elementType) }) } }
}

function rootType(name: string): MergeType {
  if (name === "DeducedParser") return deducedType
  const schemas = readTable("structured-merge-diff-schemas") as unknown as Record<string, string>
  const { types } = parse(schemas[name] ?? "") as { types: TypeSpec[] }
  return typeOf(types[0] as TypeSpec, types)
}

type Manager = Owner & { readonly name: string }

function play({ schema, ops }: Row): { live: Json; managers: Manager[] } {
  const type = rootType(schema)
  let live: Json = null
  let managers: Manager[] = []
  for (const { op, APIVersion: apiVersion, manager: name, object, conflicts } of ops) {
    const scope: Scope = { apiVersion, typeIn: () => type, convert: (value) => value, ignored: undefined }
    const value = parse(object) as Json
    if (op === "Update") {
      const { changed, owners } = transfer(scope, live, value, managers)
      const fieldsV1 = union(owners.find((each) => each.name === name)?.fieldsV1, changed)
      managers = [...owners.filter((each) => each.name !== name), ...(fieldsV1 ? [{ name, apiVersion, fieldsV1 }] : [])]
      live = value
      continue
    }
    expect(whyMistyped(value, type)).toBeUndefined()
    const previous = managers.find((each) => each.name === name)
    const others = managers.filter((each) => each !== previous)
    const applied = applyConfiguration(scope, live, value, previous, others)
    const paths = op === "Apply" ? applied.conflicts.flatMap(({ fields }) => pathsOf(fields)) : []
    expect(paths.toSorted()).toEqual([...(conflicts?.$error.match(/(?<= )\.\S+/g) ?? [])].toSorted())
    if (conflicts) continue
    managers = [...applied.owners, ...(applied.fields ? [{ name, apiVersion, fieldsV1: applied.fields }] : [])]
    live = applied.object
  }
  return { live, managers }
}

describeTable("structured-merge-diff", (cases) => {
  // Extracting a manager's configuration is done by clients, not by the API server.
  const rows = cases.filter(({ test: name }) => name !== "TestExtractApply")
  test.each(rows)("$test $case", ({ value }) => {
    const row = value as unknown as Row
    const { live, managers } = play(row)
    if (row.object !== undefined) expect(live).toEqual(parse(row.object))
    const owned = managers.map(({ name, apiVersion, fieldsV1 }) => [name, { apiVersion, set: fieldsV1 }])
    if (row.managed) expect(Object.fromEntries(owned)).toEqual(row.managed)
  })
})
