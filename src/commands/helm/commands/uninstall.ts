import { goQuote } from "../../../core/api/go-text.ts"
import { print, type Run } from "../../../machine/command-kit/effects.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import type { Flags } from "../../../machine/command-kit/flags.ts"
import { own } from "../../../machine/command-kit/mutable.ts"
import { switches, type Subcommand } from "../../../machine/command-kit/subcommands.ts"
import { openCluster, type Cluster } from "../cluster.ts"
import { timeoutOf, waitFlags, waits } from "../deploy.ts"
import { runHooks } from "../hooks.ts"
import { deleteObject, isKept, ownedTargets } from "../objects.ts"
import { waitFor } from "../readiness.ts"
import { setStatus, timestamp, type Release } from "../release.ts"
import { deleteRecord, historyOf, notFound, updateRecord } from "../storage.ts"

function* deleteObjects(cluster: Cluster, flags: Flags, release: Release): Run<void> {
  const cascade = flags.text("cascade", "background")
  const policy = own({ background: "Background", foreground: "Foreground", orphan: "Orphan" }, cascade)
  if (!policy) throw commandError(`invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`)
  const wait = waits(flags)
  const all = (yield* ownedTargets(cluster, release, "release manifest")).toReversed()
  const targets = all.filter(({ object }) => !isKept(object))
  if (!flags.bool("no-hooks")) yield* runHooks(cluster, release, "pre-delete", timeoutOf(flags))
  setStatus(release, "uninstalling", "Deletion in progress (or silently failed)")
  release.info.deleted = yield* timestamp()
  yield* updateRecord(cluster, release)
  for (const target of targets) yield* deleteObject(cluster, target, policy)
  if (wait) yield* waitFor(cluster, targets, "deleted", timeoutOf(flags))
  if (!flags.bool("no-hooks")) yield* runHooks(cluster, release, "post-delete", timeoutOf(flags))
  const kept = all.filter(({ object }) => isKept(object)).map(({ type, name }) => `[${type.kind}] ${name}\n`)
  if (kept.length > 0) yield* print(`These resources were kept due to the resource policy:\n${kept.join("")}\n`)
}

export function* uninstallRelease(cluster: Cluster, flags: Flags, name: string): Run<void> {
  const history = yield* historyOf(cluster, name)
  const release = history.at(-1)
  if (!release && flags.bool("ignore-not-found")) return
  if (!release) throw commandError(`uninstall: Release not loaded: ${name}: ${notFound}`)
  if (flags.bool("dry-run")) return
  const keepsHistory = flags.bool("keep-history")
  if (release.info.status !== "uninstalled") yield* deleteObjects(cluster, flags, release)
  else if (keepsHistory) throw commandError(`the release named ${goQuote(name)} is already deleted`)
  setStatus(release, "uninstalled", flags.text("description") || "Uninstallation complete")
  for (const revision of history) {
    if (revision.info.status === "deployed") setStatus(revision, "superseded")
    yield* keepsHistory ? updateRecord(cluster, revision) : deleteRecord(cluster, revision)
  }
}

export const uninstall: Subcommand = {
  name: "uninstall",
  aliases: ["delete", "del", "un"],
  usage: "RELEASE_NAME [...]",
  summary: "Delete the objects and the history of a release",
  args: [1, Infinity],
  flags: [
    ...waitFlags,
    ...switches("keep-history", "ignore-not-found", "dry-run"),
    { name: "cascade", type: "text" },
    { name: "description", type: "text" },
  ],
  *run({ args, flags }) {
    const cluster = yield* openCluster(flags)
    for (const name of args) {
      yield* uninstallRelease(cluster, flags, name)
      yield* print(`release "${name}" uninstalled\n`)
    }
  },
}
