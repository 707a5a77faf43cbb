// The mutations of a MutatingAdmissionPolicy. https://kubernetes.io/docs/reference/access-authn-authz/mutating-admission-policy/
import { isObject, type Json, type JsonObject } from "../../base/json.ts"
import type { Result } from "../../base/result.ts"
import { toJson } from "../../cel/json.ts"
import type { Node } from "../../cel/syntax.ts"
import { typeName } from "../../cel/values.ts"
import { associativeList, granularMap, typeOfEntry, type MergeType } from "../field-management/merge-type.ts"
import { merge } from "../field-management/merge.ts"
import { applyJsonPatch } from "../patch/json-patch.ts"
import { PatchError } from "../patch/patch-schema.ts"
import { admissionExpression, evaluateAdmission, failureText, type Variables } from "./admission.ts"

const failed = (error: string): Result<never> => ({ ok: false, error })

/** Evaluates an expression to a list of JSON Patch operations. */
export function jsonPatchOf(expression: string, variables: Variables): Result<readonly Json[]> {
  const result = evaluateAdmission(expression, variables)
  if ("error" in result) return failed(failureText(expression, result.error))
  const operations = toJson(result.value)
  if (!Array.isArray(operations)) return failed("type mismatch: JSONPatchType.expression should evaluate to array")
  const mismatch = typeNameError(rootOf(expression))
  return mismatch ? failed(mismatch) : { ok: true, value: operations as readonly Json[] }
}

/** The object after a `JSONPatch` mutation. A failed `test` operation leaves it unchanged. */
export function applyPatchExpression(expression: string, variables: Variables, object: JsonObject): Result<Json> {
  const patch = jsonPatchOf(expression, variables)
  if (!patch.ok) return patch
  try {
    return { ok: true, value: applyJsonPatch(object, patch.value) }
  } catch (error) {
    if (!(error instanceof PatchError)) throw error
    return error.message.endsWith("test failed") ? { ok: true, value: object } : failed(`JSON Patch: ${error.message}`)
  }
}

/** The object after an `ApplyConfiguration` mutation, which merges like server-side apply. */
export function applyConfigurationExpression(
  expression: string,
  variables: Variables,
  object: JsonObject,
  type: MergeType,
): Result<Json> {
  const result = evaluateAdmission(expression, variables)
  if ("error" in result) return failed(failureText(expression, result.error))
  const root = rootOf(expression)
  const configuration = toJson(result.value)
  const found = (root?.type === "map" && root.message) || (isObject(configuration) ? "Object" : typeName(result.value))
  if (found !== "Object") return failed(`must evaluate to Object but got ${found}`)
  const mismatch = typeNameError(root)
  if (mismatch) return failed(mismatch)
  const problems = problemsIn(configuration, type, "")
  const unknown = problems.find(({ problem }) => problem === "unknown")
  if (unknown)
    return failed(
      `error applying patch: failed to convert patch object to typed object: ${unknown.path}: field not declared in schema`,
    )
  if (problems.length > 0) {
    const paths = problems.map(({ path }) => path).join(", ")
    return failed(
      `error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${paths}`,
    )
  }
  return { ok: true, value: merge(object, configuration, type) }
}

function rootOf(text: string): Node | undefined {
  const expression = admissionExpression(text)
  return typeof expression === "string" ? undefined : expression.node
}

/** The type name of a nested object must be its parent's name followed by the field. */
function typeNameError(node: Node | undefined, expected?: string): string | undefined {
  if (node?.type === "list") return node.items.map((item) => typeNameError(item, expected)).find(Boolean)
  if (node?.type !== "map" || node.message === undefined) return undefined
  const { message, entries } = node
  if (expected !== undefined && message !== expected)
    return `type mismatch: unexpected type name "${message}", expected "${expected}", which matches field name path from root Object type`
  return entries
    .map(([key, value]) =>
      typeNameError(value, message !== "JSONPatch" && key.type === "value" ? `${message}.${key.value}` : undefined),
    )
    .find(Boolean)
}

interface Problem {
  readonly path: string
  readonly problem: "unknown" | "atomic"
}

function problemsIn(value: Json, type: MergeType, path: string): readonly Problem[] {
  if (typeof value !== "object" || value === null || (!type.map && !type.list)) return []
  const list = associativeList(type, value)
  if (list) return (value as readonly Json[]).flatMap((item, i) => problemsIn(item, list.item, `${path}[${i}]`))
  const map = granularMap(type, value)
  if (!map) return [{ path, problem: "atomic" }]
  return Object.entries(value as JsonObject).flatMap(([name, field]): readonly Problem[] =>
    map.fields.has(name) || map.others
      ? problemsIn(field, typeOfEntry(map, name), `${path}.${name}`)
      : [{ path: `${path}.${name}`, problem: "unknown" }],
  )
}
