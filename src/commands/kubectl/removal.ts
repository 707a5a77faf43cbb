import { groupResourceText } from "../../core/api/meta.ts"
import { objectPath, queryText } from "../../core/api/path.ts"
import { goQuote } from "../../core/api/go-text.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import { instantNow, print, printError, week, type Run } from "../../machine/command-kit/effects.ts"
import { validateName } from "./client.ts"
import type { Call } from "./command.ts"
import { CommandError, commandError, withSource, type Failure } from "../../machine/command-kit/errors.ts"
import type { Flag } from "../../machine/command-kit/flags.ts"
import { shownName, type DryRun } from "./output.ts"
import type { Target } from "./targets.ts"
import { untilGone } from "./waiting.ts"

/** Options for deleting objects. */
export interface DeleteSettings {
  readonly dryRun: DryRun
  /** The grace period in seconds, or a negative number to use the object's own. */
  readonly gracePeriod: number
  readonly propagation: string
  /** Suppresses the output. */
  readonly quiet?: boolean
}

/** The propagation policy for a `--cascade` value. */
export function propagationOf(cascade: string): string {
  if (cascade === "background" || cascade === "true") return "Background"
  if (cascade === "foreground") return "Foreground"
  if (cascade === "orphan" || cascade === "false") return "Orphan"
  throw commandError(`invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`)
}

/** The flags of `kubectl delete` that other commands have too. */
export const deletionFlags: readonly Flag[] = [
  { name: "cascade", type: "text", noOptDefault: "background" },
  { name: "force", type: "bool" },
  { name: "grace-period", type: "whole" },
  { name: "timeout", type: "duration" },
  { name: "wait", type: "bool" },
]

/** The DeleteOptions that `--cascade` and `--grace-period` stand for. */
export function deleteOptionsOf({ flags }: Call): JsonObject {
  const gracePeriodSeconds = flags.int("grace-period", -1)
  return {
    ...(gracePeriodSeconds >= 0 && { gracePeriodSeconds }),
    propagationPolicy: propagationOf(flags.text("cascade", "background")),
  }
}

/** Refuses an invalid `--cascade`, and warns of a boolean one. */
export function* checkCascade({ flags }: Call): Run<void> {
  const cascade = flags.text("cascade", "background")
  const replacement = propagationOf(cascade).toLowerCase()
  if (cascade !== "true" && cascade !== "false") return
  yield* printError(
    `warning: --cascade=${cascade} is deprecated (boolean value) and can be replaced with --cascade=${replacement}.\n`,
  )
}

/**
 * An object to delete. If a manifest named it, `source` is that file's name, and `document` is its index among the YAML
 * documents of standard input, if it came from there.
 */
export type DeleteTarget = Target & { readonly source: string; readonly document: number | undefined }

/** Deletes one object and reports it. Returns its UID if the response includes it. */
export function* remove(
  call: Call,
  target: DeleteTarget,
  settings: DeleteSettings,
): Run<{ readonly uid?: string } | { readonly failure: Failure }> {
  const { kind, namespace, name } = target
  const nameError = validateName(name)
  if (nameError) return { failure: withSource(nameError, "deleting", target.source) }
  if (settings.dryRun !== "client") {
    const options: JsonObject = {
      ...(settings.gracePeriod >= 0 ? { gracePeriodSeconds: settings.gracePeriod } : {}),
      propagationPolicy: settings.propagation,
      ...(settings.dryRun === "server" ? { dryRun: ["All"] } : {}),
    }
    const query = settings.dryRun === "server" ? queryText({ dryRun: "All" }) : ""
    const response = yield* call.client.raw("DELETE", objectPath(kind, namespace, name) + query, {
      kind: "DeleteOptions",
      apiVersion: "v1",
      ...options,
    })
    if (!response.ok) return { failure: withSource(response.failure, "deleting", target.source) }
    yield* reportDeleted(call, target, settings)
    const uid = uidOf(response.body)
    return uid === undefined ? {} : { uid }
  }
  yield* reportDeleted(call, target, settings)
  return {}
}

function uidOf(body: Json): string | undefined {
  const { details, metadata } = body as { details?: { uid?: string }; metadata?: { uid?: string } }
  return details?.uid ?? metadata?.uid
}

const dryRunWords: Readonly<Record<DryRun, string>> = { none: "", client: " (dry run)", server: " (server dry run)" }

function* reportDeleted(
  { flags }: Call,
  { kind, namespace, name }: Target,
  { gracePeriod, dryRun, quiet }: DeleteSettings,
): Run<void> {
  if (quiet) return
  if (flags.text("output") === "name") return yield* print(`${shownName(kind, name)}\n`)
  const what = kind.group ? `${kind.kind.toLowerCase()}.${kind.group}` : kind.kind.toLowerCase()
  const where = kind.namespaced ? ` from ${namespace} namespace` : ""
  yield* print(
    `${what} ${goQuote(name)} ${gracePeriod === 0 ? "force deleted" : "deleted"}${where}${dryRunWords[dryRun]}\n`,
  )
}

/** Waits until all objects are gone. They share one timeout; 0 means a week, in effect no limit. */
export function* waitForRemoval(
  call: Call,
  timeout: Micros,
  gone: readonly { readonly target: Target; readonly uid: string | undefined }[],
): Run<void> {
  const end = (yield* instantNow()) + (timeout === 0 ? week : timeout)
  const timeouts: Failure[] = []
  for (const { target, uid } of gone) {
    const left = (end - (yield* instantNow())) as Micros
    if (yield* untilGone(call, target, uid, left)) continue
    timeouts.push({
      type: "text",
      message: `timed out waiting for the condition on ${groupResourceText({ group: target.kind.group, resource: target.kind.plural })}/${target.name}`,
    })
  }
  if (timeouts.length > 0) throw new CommandError(timeouts)
}
