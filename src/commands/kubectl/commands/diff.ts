import { collectionPath, objectPath, queryText } from "../../../core/api/path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { describeTarget, patchFor, patchType } from "../apply-patch.ts"
import { print, type Run } from "../../../machine/command-kit/effects.ts"
import { isConflict, isNotFound, type Attempt } from "../client.ts"
import { filenameFlags, selectorFlag, type Call, type Command } from "../command.ts"
import { differenceText, masked, type Compared } from "../differences.ts"
import {
  CommandError,
  usageError,
  commandError,
  withSource,
  type Failure,
} from "../../../machine/command-kit/errors.ts"
import { withoutLastApplied } from "../last-applied.ts"
import { withoutManagedFields } from "../../../core/base/managed-fields.ts"
import { readManifests, type Manifest } from "../manifests.ts"
import { applyManagerOf, isServerSide, sendApply, serverSideFlags } from "../server-side-apply.ts"
import { byText } from "../../../core/api/go-json.ts"

/**
 * `kubectl diff -f`: shows what apply would change. Exits with 1 if there are differences, and with a higher code on
 * errors.
 */
export const diff: Command = {
  name: "diff",
  flags: [
    ...filenameFlags,
    selectorFlag,
    ...serverSideFlags,
    { name: "show-managed-fields", type: "bool" },
    { name: "show-secrets", type: "bool" },
    { name: "concurrency", type: "whole" },
  ],
  *run(call) {
    const text = yield* differences(call)
    yield* print(text)
    if (text !== "") throw new CommandError([], 1)
  },
}

/** The exit code for errors, because 1 means that there are differences. */
const errorExitCode = 2

function* differences(call: Call): Run<string> {
  try {
    if (call.args.length > 0) throw usageError("diff", `Unexpected args: [${call.args.join(" ")}]`)
    if (!call.flags.given("filename")) throw commandError("must specify one of -f and -k")
    const { manifests, failures } = yield* readManifests(call)
    if (failures.length > 0) throw new CommandError(failures)
    const all: Compared[] = []
    for (const manifest of manifests) all.push(yield* compare(call, manifest))
    const folders = { live: yield* temporary("LIVE"), merged: yield* temporary("MERGED") }
    return differenceText(
      all.toSorted((a, b) => byText(a.name, b.name)),
      folders,
    )
  } catch (error) {
    if (error instanceof CommandError) throw new CommandError(error.failures, errorExitCode)
    throw error
  }
}

function* temporary(name: string): Run<string> {
  const drawn = (yield { type: "draw", purpose: "temporary folder", below: 2_147_483_647 }) as number
  return `/tmp/${name}-${drawn}`
}

function* compare(call: Call, manifest: Manifest): Run<Compared> {
  const { kind, namespace, name } = manifest
  const found = yield* call.client.attempt("GET", objectPath(kind, namespace, name))
  if (!found.ok && !isNotFound(found.failure)) throw new CommandError([found.failure])
  const merged = isServerSide(call)
    ? yield* applyAsDryRun(call, manifest)
    : found.ok
      ? yield* merge(call, manifest, found.body)
      : yield* create(call, manifest)
  const live = found.ok ? shown(call, found.body) : null
  const compared = {
    name: `${kind.group === "" ? "" : `${kind.group}.`}${kind.version}.${kind.kind}.${namespace}.${name}`,
    live,
    merged: shown(call, merged),
  }
  return kind.kind === "Secret" && kind.version === "v1" && !call.flags.bool("show-secrets")
    ? masked(compared)
    : compared
}

const shown = ({ flags }: Call, object: JsonObject): JsonObject =>
  flags.bool("show-managed-fields") ? object : (withoutManagedFields(object) as JsonObject)

const queryOf = (call: Call): string => queryText({ dryRun: "All", fieldManager: applyManagerOf(call) })

function* applyAsDryRun(call: Call, manifest: Manifest): Run<JsonObject> {
  const applied = yield* sendApply(call, manifest, { dryRun: "All" })
  if (!applied.ok) throw new CommandError([applied.failure])
  return applied.body
}

function* create(call: Call, { kind, namespace, object }: Manifest): Run<JsonObject> {
  const made = yield* call.client.create(collectionPath(kind, namespace) + queryOf(call), object)
  if (!made.ok) throw new CommandError([made.failure])
  return made.body
}

/** The maximum number of attempts when the patch conflicts with a concurrent write. */
const attemptsMax = 4

/**
 * Returns the object as `kubectl apply` would leave it, by sending the patch as a server-side dry run. The patch
 * includes the resourceVersion that was read, so the server reports a conflict if the object has changed since. After a
 * conflict, the object is read again.
 */
function* merge(call: Call, manifest: Manifest, live: JsonObject): Run<JsonObject> {
  const { kind, namespace, name, object, source } = manifest
  let current = live
  for (let attempt = 1; ; attempt++) {
    const patch = patchFor(kind, current, withoutLastApplied(object))
    const failed = (failure: Failure): CommandError =>
      new CommandError([withSource(failure, `applying patch:\nto:\n${describeTarget(manifest)}\nfor:`, source)])
    if (typeof patch === "string") throw failed({ type: "text", message: patch })
    if (Object.keys(patch).length === 0) return current
    const metadata = {
      ...(patch["metadata"] as JsonObject | undefined),
      resourceVersion: (current["metadata"] as JsonObject)["resourceVersion"] ?? "",
    }
    const sent: Attempt = yield* call.client.attempt(
      "PATCH",
      objectPath(kind, namespace, name) + queryOf(call),
      { ...patch, metadata },
      patchType(kind),
    )
    if (sent.ok) return sent.body
    if (!isConflict(sent.failure) || attempt === attemptsMax) throw failed(sent.failure)
    const again = yield* call.client.attempt("GET", objectPath(kind, namespace, name))
    if (!again.ok) throw new CommandError([again.failure])
    current = again.body
  }
}
