// `vars`, the deprecated predecessor of replacements: `$(NAME)` stands for a field of another resource.
import { printError, type Run } from "../../../machine/command-kit/effects.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { isFields, own, put } from "../../../machine/command-kit/mutable.ts"
import { visitFields } from "./field-specs.ts"
import type { FieldSpec, Var } from "./kustomization.ts"
import { allIds, effectiveNamespace, idText, type Resource, type ResourceId } from "./resource.ts"

/** A var and the resource that it names. Its value is read at the end of the build, after all renaming. */
export interface BoundVar {
  readonly name: string
  readonly source: Resource | undefined
  readonly fieldPath: string
}

export function bindVar({ name = "", objref = {}, fieldref }: Var, resources: readonly Resource[]): BoundVar {
  const [version = "", group = objref.group ?? ""] = (objref.apiVersion ?? objref.version ?? "").split("/").toReversed()
  const target = { group, version, kind: objref.kind ?? "", name: objref.name ?? "", namespace: objref.namespace ?? "" }
  const isTarget = (id: ResourceId): boolean =>
    (["group", "version", "kind", "name"] as const).every((field) => id[field] === target[field]) &&
    (target.namespace === "" || effectiveNamespace(id) === effectiveNamespace(target))
  const found = resources.filter((resource) => allIds(resource).some(isTarget))
  if (found.length > 1)
    throw commandError(
      `found ${found.length} resId matches for var ${name} (unable to disambiguate): ${idText(target)}`,
    )
  return { name, source: found[0], fieldPath: fieldref?.fieldPath || "metadata.name" }
}

export function addVars(known: BoundVar[], more: readonly BoundVar[]): void {
  for (const each of more) {
    if (known.some(({ name }) => name === each.name)) throw commandError(`var '${each.name}' already encountered`)
    known.push(each)
  }
}

function valueOf({ name, source, fieldPath }: BoundVar): unknown {
  if (!source) throw commandError(`var '${name}' cannot be mapped to a field in the set of known resources`)
  const steps = (fieldPath.match(/\[[^\]]*\]|[^.[]+/g) ?? []).map((step) => step.replaceAll(/^\[['"]?|['"]?\]$/g, ""))
  const value = steps.reduce<unknown>((parent, step) => {
    if (!Array.isArray(parent)) return isFields(parent) ? own(parent, step) : undefined
    const [key = "", target] = step.split("=")
    return target === undefined ? parent[Number(step)] : parent.find((item) => isFields(item) && item[key] === target)
  }, source.object)
  if (value === undefined) throw commandError(`field specified in var '${name}' not found in corresponding resource`)
  return value
}

export function* resolveVars(
  resources: readonly Resource[],
  vars: readonly BoundVar[],
  specs: readonly FieldSpec[],
): Run<void> {
  if (vars.length === 0) return
  const values = new Map(vars.map((each) => [each.name, valueOf(each)]))
  const unused = new Set(values.keys())
  const scalar = (name: string): string | number | boolean => {
    const value = values.get(name)
    if (typeof value !== "string" && typeof value !== "number" && typeof value !== "boolean") return `$(${name})`
    unused.delete(name)
    return value
  }
  const expanded = (text: unknown): unknown => {
    if (typeof text !== "string") return text
    const whole = /^\$\(([^)]*)\)$/.exec(text)?.[1]
    if (whole !== undefined) return scalar(whole)
    return text.replaceAll(/\$\$|\$\(([^)]*)\)/g, (_, name?: string) => (name === undefined ? "$" : `${scalar(name)}`))
  }
  for (const resource of resources)
    visitFields(resource, specs, (parent, key) => {
      const value = own(parent, key)
      if (isFields(value)) for (const [name, item] of Object.entries(value)) put(value, name, expanded(item))
      else if (value !== undefined) put(parent, key, Array.isArray(value) ? value.map(expanded) : expanded(value))
    })
  if (unused.size > 0) yield* printError(`well-defined vars that were never replaced: ${[...unused].join(",")}\n`)
}
