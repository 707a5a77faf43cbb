import { difference, leaf, readFieldSet, setOfPaths, union } from "../../core/api/field-management/field-set.ts"
import type { ApiObject, ManagedFieldsEntry } from "../../core/api/meta.ts"
import { objectPath, queryText } from "../../core/api/path.ts"
import { equalJson, type JsonObject } from "../../core/base/json.ts"
import { printError, type Run } from "../../machine/command-kit/effects.ts"
import { isConflict, validateName, type Attempt } from "./client.ts"
import type { Call } from "./command.ts"
import { reasonText, commandError, type Failure } from "../../machine/command-kit/errors.ts"
import type { Flag } from "../../machine/command-kit/flags.ts"
import { lastAppliedAnnotation } from "./last-applied.ts"
import type { Manifest } from "./manifests.ts"

// `kubectl apply --server-side`. https://kubernetes.io/docs/reference/using-api/server-side-apply/

export const serverSideFlags: readonly Flag[] = [
  { name: "server-side", type: "bool" },
  { name: "force-conflicts", type: "bool" },
  { name: "field-manager", type: "text" },
]

const applyType = "application/apply-patch+yaml"
const defaultManager = "kubectl"

export function isServerSide({ flags }: Call): boolean {
  if (flags.bool("force-conflicts") && !flags.bool("server-side"))
    throw commandError("--force-conflicts only works with --server-side")
  return flags.bool("server-side")
}

export const applyManagerOf = ({ flags }: Call): string =>
  flags.text("field-manager") || (flags.bool("server-side") ? defaultManager : "kubectl-client-side-apply")

export interface WriteOptions {
  readonly dryRun?: "All"
  readonly fieldValidation?: string
}

function pathOf(call: Call, { kind, namespace, name }: Manifest, query: Parameters<typeof queryText>[0]): string {
  return objectPath(kind, namespace, name, call.flags.text("subresource")) + queryText(query)
}

/** Sends one apply patch. */
export function* sendApply(call: Call, manifest: Manifest, options: WriteOptions): Run<Attempt> {
  const failure = validateName(manifest.name)
  if (failure) return { ok: false, failure }
  const query = { ...options, fieldManager: applyManagerOf(call), force: String(call.flags.bool("force-conflicts")) }
  return yield* call.client.attempt("PATCH", pathOf(call, manifest, query), manifest.object, applyType)
}

const conflictAdvice = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`

/** Applies an object, and takes over the fields of an earlier client-side apply. */
export function* applyServerSide(call: Call, manifest: Manifest, options: WriteOptions): Run<Attempt> {
  const applied = yield* sendApply(call, manifest, options)
  if (!applied.ok && isConflict(applied.failure))
    return { ok: false, failure: { type: "text", message: `${reasonText(applied.failure)}\n${conflictAdvice}` } }
  if (!applied.ok) return applied
  const kept = yield* keepLastApplied(call, manifest, applied.body, options)
  if (!kept.ok) {
    yield* warn(`failed to migrate ${lastAppliedAnnotation} for Server-Side Apply`, kept.failure)
    return applied
  }
  const migrated = yield* migrateOwners(call, manifest, kept.body, options)
  if (!migrated) return kept
  if (!migrated.ok) {
    yield* warn("server rejected managed fields migration to Server-Side Apply", migrated.failure)
    return kept
  }
  // The second apply removes the fields that the manifest no longer has.
  const again = yield* sendApply(call, manifest, options)
  if (again.ok) return again
  yield* warn("failed to re-apply configuration after performing Server-Side Apply migration", again.failure)
  return migrated
}

const warn = (what: string, failure: Failure): Run<void> =>
  printError(
    `Warning: ${what}. This is non-fatal and will be retried next time you apply. Error: ${reasonText(failure)}\n`,
  )

const annotationPath = setOfPaths(["metadata", "annotations", lastAppliedAnnotation])

const annotationOwners = (object: ApiObject, operation: string): readonly ManagedFieldsEntry[] =>
  (object.metadata.managedFields ?? []).filter(
    (entry) => entry.operation === operation && !difference(annotationPath, readFieldSet(entry.fieldsV1)),
  )

/** Gives the annotation of client-side apply a manager of its own, so that the migration does not remove it. */
function* keepLastApplied(call: Call, manifest: Manifest, object: ApiObject, options: WriteOptions): Run<Attempt> {
  const { name, namespace, annotations } = object.metadata
  const text = annotations?.[lastAppliedAnnotation]
  if (applyManagerOf(call) !== defaultManager || text === undefined || annotationOwners(object, "Apply").length > 0)
    return { ok: true, body: object }
  const patch: JsonObject = {
    apiVersion: manifest.kind.apiVersion,
    kind: manifest.kind.kind,
    metadata: { name, ...(namespace && { namespace }), annotations: { [lastAppliedAnnotation]: text } },
  }
  const path = pathOf(call, manifest, { ...options, fieldManager: "kubectl-last-applied" })
  return yield* call.client.attempt("PATCH", path, patch, applyType)
}

const migrationAttemptsMax = 5

/** Moves the fields of the managers that wrote the annotation to the applier. Undefined if there are none. */
function* migrateOwners(
  call: Call,
  manifest: Manifest,
  first: ApiObject,
  options: WriteOptions,
): Run<Attempt | undefined> {
  const clientSide = new Set(annotationOwners(first, "Update").map(({ manager }) => manager))
  const fieldManager = applyManagerOf(call)
  let object = first
  for (let attempt = 1; ; attempt++) {
    const { managedFields = [], resourceVersion = "" } = object.metadata
    const entries = [...clientSide].reduce((all, from) => reassigned(all, from, fieldManager), managedFields)
    if (equalJson(entries, managedFields)) return undefined
    const patch = [
      { op: "replace", path: "/metadata/managedFields", value: entries },
      { op: "replace", path: "/metadata/resourceVersion", value: resourceVersion },
    ]
    const path = pathOf(call, manifest, { ...options, fieldManager })
    const sent = yield* call.client.attempt("PATCH", path, patch, "application/json-patch+json")
    if (sent.ok || !isConflict(sent.failure) || attempt === migrationAttemptsMax) return sent
    const fresh = yield* call.client.get(manifest.kind, manifest.namespace, manifest.name)
    if (!fresh.ok) return fresh
    object = fresh.body
  }
}

function reassigned(
  entries: readonly ManagedFieldsEntry[],
  from: string | undefined,
  to: string,
): ManagedFieldsEntry[] {
  const own = entries.filter(({ subresource }) => !subresource)
  const sources = own.filter(({ manager, operation }) => manager === from && operation === "Update")
  const target = own.find(({ manager, operation }) => manager === to && operation === "Apply") ?? sources[0]
  if (!target) return [...entries]
  const source = sources.find(({ apiVersion }) => apiVersion === target.apiVersion)
  const fieldsV1 = union(readFieldSet(target.fieldsV1), readFieldSet(source?.fieldsV1)) ?? leaf
  return entries.flatMap((entry) =>
    entry === target
      ? [{ ...entry, manager: to, operation: "Apply", fieldsV1 }]
      : sources.includes(entry)
        ? []
        : [entry],
  )
}
