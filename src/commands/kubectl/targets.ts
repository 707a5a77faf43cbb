import { goQuote } from "../../core/api/go-text.ts"
import type { ResourceType } from "../../core/api/resource-type.ts"
import { groupResourceText, type ApiObject } from "../../core/api/meta.ts"
import { printError, type Run } from "../../machine/command-kit/effects.ts"
import type { Query } from "./client.ts"
import type { Call } from "./command.ts"
import { commandError } from "../../machine/command-kit/errors.ts"

/** The resources on a command line: objects by name, or whole kinds, which a selector may filter. */
export type ResourceArgs =
  | { readonly type: "objects"; readonly objects: readonly Target[] }
  | { readonly type: "kinds"; readonly kinds: readonly ResourceType[] }
  | { readonly type: "nothing" }

/** A reference to an object by kind, namespace and name. */
export interface Target {
  readonly kind: ResourceType
  readonly namespace: string
  readonly name: string
}

const missingResourceMessage = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`

/**
 * Parses resource arguments such as `pods`, `pods,services`, `pod web`, `pod/web svc/web` or `all`. Upstream: the
 * resource builder's ResourceTypeOrNameArgs.
 */
export function* parseResourceArgs(call: Call, args: readonly string[]): Run<ResourceArgs> {
  const [types = "", ...names] = args
  if (args.length === 0) return { type: "nothing" }
  const hasPairs = args.some((arg) => arg.includes("/"))
  if (hasPairs) for (const arg of args) splitPair(arg)
  if (excludesNames(call) && (hasPairs || names.length > 0))
    throw commandError(
      hasPairs || types.includes(",")
        ? "selectors and the all flag cannot be used when passing resource/name arguments"
        : "name cannot be provided when a selector is specified",
    )
  if (hasPairs) return { type: "objects", objects: yield* pairs(call, args) }
  const kinds = yield* kindsOf(call, types)
  if (names.length === 0) return { type: "kinds", kinds }
  // Names may follow a list of kinds, but not a category such as `all`.
  if (kinds.length > 1 && !types.includes(",")) throw commandError("you must specify only one resource")
  return { type: "objects", objects: kinds.flatMap((kind) => names.map((name) => targetOf(call, kind, name))) }
}

/** Most commands ignore `--all` if they are given a name. */
const excludesNames = (call: Call): boolean =>
  usesSelector(
    /^(delete|taint|apply view-last-applied)$/.test(call.command)
      ? call
      : { ...call, flags: call.flags.without("all") },
  )

function* pairs(call: Call, args: readonly string[]): Run<readonly Target[]> {
  const targets: Target[] = []
  for (const [type, name] of args.map(splitPair)) targets.push(targetOf(call, yield* kindOf(call, type), name))
  return targets
}

function splitPair(arg: string): readonly [type: string, name: string] {
  const [type = "", name = "", ...more] = arg.split("/")
  if (!arg.includes("/"))
    throw commandError(
      "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
    )
  if (more.length > 0) throw commandError("arguments in resource/name form may not have more than one slash")
  if (type === "" || name === "" || type.includes(","))
    throw commandError("arguments in resource/name form must have a single resource and name")
  return [type, name]
}

function targetOf(call: Call, kind: ResourceType, name: string): Target {
  if (kind.namespaced && call.namespace === "")
    throw commandError("a resource cannot be retrieved by name across all namespaces")
  return { kind, namespace: kind.namespaced ? call.namespace : "", name }
}

/** Unlike the other names, a short name must be in lower case. */
export function isCapitalizedShortName(name: string, { shortNames, singular }: ResourceType): boolean {
  const [resource = ""] = name.split(".")
  const lowerCase = resource.toLowerCase()
  return resource !== lowerCase && shortNames.includes(lowerCase) && singular !== lowerCase
}

/** Resolves any of a resource's names to its type. */
export function* kindOf({ discovery }: Call, name: string): Run<ResourceType> {
  const kind = yield* discovery.find((types) => types.byName(name.toLowerCase()))
  if (!kind || isCapitalizedShortName(name, kind)) throw commandError(noSuchType(name))
  const others = kind.shortNames.includes(name)
    ? (yield* discovery.types()).all.filter(({ shortNames }) => shortNames.includes(name))
    : []
  const fullNames = new Set(
    [kind, ...others].map(({ group, plural }) => groupResourceText({ group, resource: plural })),
  )
  for (const other of [...fullNames].slice(1))
    yield* printError(`Warning: short name ${goQuote(name)} could also match lower priority resource ${other}\n`)
  return kind
}

export const noSuchType = (name: string): string =>
  `the server doesn't have a resource type ${goQuote(name.split(".")[0] ?? name)}`

function* kindsOf(call: Call, types: string): Run<readonly ResourceType[]> {
  const known = yield* call.discovery.types()
  const kinds = new Set<ResourceType>()
  for (const type of types.split(",").filter(Boolean)) {
    const category = known.byName(type.toLowerCase()) ? [] : known.inCategory(type)
    for (const kind of category.length > 0 ? category : [yield* kindOf(call, type)]) kinds.add(kind)
  }
  return [...kinds]
}

/** The kinds that the command line names. Throws if it names nothing. */
export function kindsNamed(what: Exclude<ResourceArgs, { readonly type: "objects" }>): readonly ResourceType[] {
  if (what.type === "nothing") throw commandError(missingResourceMessage)
  return what.kinds
}

/** The command line's selectors as list query parameters. */
export const selectorQuery = ({ flags }: Call): Query => ({
  ...(flags.given("selector") ? { labelSelector: flags.text("selector") } : {}),
  ...(flags.given("field-selector") ? { fieldSelector: flags.text("field-selector") } : {}),
})

/** Whether objects are chosen by a selector or `--all` rather than by name. */
export const usesSelector = ({ flags }: Call): boolean =>
  flags.bool("all") || flags.text("selector") !== "" || flags.text("field-selector") !== ""

/**
 * The targets of a mutating command: the named objects, or those of the named kinds that match its selectors or
 * `--all`. `bareKind` decides whether a kind without a name or selector is an error ("names") or means all its objects.
 * Only targets that came from a list request include their `object`.
 */
export function* selectTargets(
  call: Call,
  args: readonly string[],
  bareKind: "names" | "all of a kind" = "names",
): Run<readonly (Target & { readonly object?: ApiObject })[]> {
  const what = yield* parseResourceArgs(call, args)
  if (what.type === "objects") return what.objects
  if (usesSelector(call)) {
    if (what.type === "nothing") throw commandError("at least one resource must be specified to use a selector")
    return yield* listed(call, what.kinds)
  }
  const kinds = kindsNamed(what)
  if (bareKind === "all of a kind") return yield* listed(call, kinds)
  throw commandError("resource(s) were provided, but no name was specified")
}

function* listed(
  call: Call,
  kinds: readonly ResourceType[],
): Run<readonly (Target & { readonly object: ApiObject })[]> {
  const found: (Target & { readonly object: ApiObject })[] = []
  for (const kind of kinds) {
    const { items } = yield* call.client.list(kind, kind.namespaced ? call.namespace : "", selectorQuery(call))
    for (const object of items)
      found.push({
        kind,
        namespace: object.metadata.namespace ?? "",
        name: object.metadata.name,
        object: { ...object, apiVersion: kind.apiVersion, kind: kind.kind },
      })
  }
  return found
}
