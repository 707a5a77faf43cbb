// `kubectl apply --prune --applyset`: a parent object records which kinds belong to the set, and a label marks its
// members. https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/
import { goQuote } from "../../core/api/go-text.ts"
import { objectPath, queryText } from "../../core/api/path.ts"
import type { ResourceType } from "../../core/api/resource-type.ts"
import { digest } from "../../core/api/x509/certificates.ts"
import { base64OfBytes } from "../../core/base/base64.ts"
import { valueAt } from "../../core/base/json-path.ts"
import { isObject } from "../../core/base/json.ts"
import { formatRelease, simulatedRelease } from "../../core/base/release.ts"
import { readVariable, type Run } from "../../machine/command-kit/effects.ts"
import { CommandError, commandError } from "../../machine/command-kit/errors.ts"
import { isNotFound } from "./client.ts"
import type { Call } from "./command.ts"
import { compiledIn } from "./discovery.ts"
import type { Manifest } from "./manifests.ts"
import { dryRunOf } from "./output.ts"
import { pruneObject } from "./prune.ts"

const idLabel = "applyset.kubernetes.io/id"
const partOfLabel = "applyset.kubernetes.io/part-of"
const toolingAnnotation = "applyset.kubernetes.io/tooling"
const kindsAnnotation = "applyset.kubernetes.io/contains-group-kinds"
const namespacesAnnotation = "applyset.kubernetes.io/additional-namespaces"

export interface ApplySet {
  readonly parent: ResourceType
  readonly name: string
  readonly id: string
}

/** Where members may be: kinds as "Kind.group", and namespaces other than the parent's. */
interface Scope {
  readonly kinds: readonly string[]
  readonly namespaces: readonly string[]
}

/** Undefined without `--applyset`. */
export function* applySetOf({ flags, namespace, enforceNamespace }: Call): Run<ApplySet | undefined> {
  if (!flags.given("applyset")) return undefined
  if ((yield* readVariable("KUBECTL_APPLYSET"))?.toLowerCase() !== "true")
    throw commandError("unknown flag: --applyset\nSee 'kubectl apply --help' for usage.")
  if (!flags.bool("prune")) throw commandError("--applyset requires --prune")
  for (const flag of ["all", "selector", "prune-allowlist"])
    if (flags.given(flag)) throw commandError(`--${flag} is incompatible with --applyset`)
  const [name = "", resource = "secrets"] = flags.text("applyset").split("/").toReversed()
  const parent = [compiledIn("v1", "Secret"), compiledIn("v1", "ConfigMap")].find(({ plural, singular, shortNames }) =>
    [plural, singular, ...shortNames].includes(resource),
  )
  if (!parent) throw commandError("ApplySet parents other than Secrets and ConfigMaps are not simulated")
  if (name === "")
    throw commandError(`invalid parent reference ${goQuote(flags.text("applyset"))}: name cannot be blank`)
  if (!enforceNamespace) throw commandError("namespace is required to use namespace-scoped ApplySet")
  const hash = base64OfBytes(digest(`${name}.${namespace}.${parent.kind}.`))
  return { parent, name, id: `applyset-${hash.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}-v1` }
}

export function asMember({ id }: ApplySet, manifest: Manifest): Manifest {
  const [metadata, labels] = [["metadata"], ["metadata", "labels"]]
    .map((path) => valueAt(manifest.object, path))
    .map((value) => (isObject(value) ? value : {}))
  if (labels?.[partOfLabel] !== undefined)
    throw commandError(`ApplySet label ${goQuote(partOfLabel)} already set in input data`)
  return {
    ...manifest,
    object: { ...manifest.object, metadata: { ...metadata, labels: { ...labels, [partOfLabel]: id } } },
  }
}

const groupKindOf = ({ kind, group }: ResourceType): string => (group === "" ? kind : `${kind}.${group}`)
const distinct = (names: readonly string[]): readonly string[] => [...new Set(names)].filter(Boolean).toSorted()

const scopeOf = (call: Call, manifests: readonly Manifest[], earlier?: Scope): Scope => ({
  kinds: distinct([...(earlier?.kinds ?? []), ...manifests.map(({ kind }) => groupKindOf(kind))]),
  namespaces: distinct([...(earlier?.namespaces ?? []), ...manifests.map(({ namespace }) => namespace)]).filter(
    (namespace) => namespace !== call.namespace,
  ),
})

/** Records the old and the new scope together, so that an interrupted apply loses track of nothing. */
export function* beginApplySet(call: Call, set: ApplySet, manifests: readonly Manifest[]): Run<Scope> {
  const scope = scopeOf(call, manifests, yield* storedScope(call, set))
  yield* saveScope(call, set, scope)
  return scope
}

function* storedScope(call: Call, { parent, name, id }: ApplySet): Run<Scope | undefined> {
  const found = yield* call.client.attempt("GET", objectPath(parent, call.namespace, name))
  if (!found.ok && isNotFound(found.failure)) return undefined
  if (!found.ok) throw new CommandError([found.failure])
  const { labels = {}, annotations = {} } = found.body.metadata
  const subject = `ApplySet parent object "${parent.plural}./${name}"`
  const [tool] = annotations[toolingAnnotation]?.split("/") ?? []
  if (tool === undefined)
    throw commandError(`${subject} already exists and is missing required annotation "${toolingAnnotation}"`)
  if (tool !== "kubectl")
    throw commandError(`${subject} already exists and is managed by tooling ${goQuote(tool)} instead of "kubectl"`)
  if (labels[idLabel] !== id)
    throw commandError(
      `${subject} exists and has incorrect value for label "${idLabel}" (got: ${labels[idLabel] ?? ""}, want: ${id})`,
    )
  return {
    kinds: annotations[kindsAnnotation]?.split(",") ?? [],
    namespaces: annotations[namespacesAnnotation]?.split(",") ?? [],
  }
}

function* saveScope(call: Call, { parent, name, id }: ApplySet, { kinds, namespaces }: Scope): Run<void> {
  if (dryRunOf(call) !== "none") return
  const annotations = {
    [toolingAnnotation]: `kubectl/${formatRelease(call.release ?? simulatedRelease)}`,
    [kindsAnnotation]: kinds.join(","),
    [namespacesAnnotation]: namespaces.join(","),
  }
  yield* call.client.send(
    "PATCH",
    objectPath(parent, call.namespace, name) + queryText({ fieldManager: "kubectl-applyset", force: "true" }),
    { apiVersion: "v1", kind: parent.kind, metadata: { name, labels: { [idLabel]: id }, annotations } },
    "application/apply-patch+yaml",
  )
}

/** Deletes the members in `scope` that the manifests no longer hold. */
export function* pruneApplySet(call: Call, set: ApplySet, scope: Scope, manifests: readonly Manifest[]): Run<void> {
  const { all } = yield* call.discovery.types()
  for (const groupKind of scope.kinds) {
    const kind = all.find((each) => groupKindOf(each) === groupKind)
    if (!kind) continue
    for (const namespace of kind.namespaced ? [call.namespace, ...scope.namespaces] : [""]) {
      const kept = manifests.filter(
        (each) => groupKindOf(each.kind) === groupKind && (!kind.namespaced || each.namespace === namespace),
      )
      const { items } = yield* call.client.list(kind, namespace, { labelSelector: `${partOfLabel}=${set.id}` })
      for (const item of items)
        if (!kept.some(({ name }) => name === item.metadata.name)) yield* pruneObject(call, kind, item, dryRunOf(call))
    }
  }
  yield* saveScope(call, set, scopeOf(call, manifests))
}
