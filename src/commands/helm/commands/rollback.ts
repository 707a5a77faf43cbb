import { goQuote } from "../../../core/api/go-text.ts"
import { print, type Run } from "../../../machine/command-kit/effects.ts"
import { failureOf } from "../../../machine/command-kit/error-context.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import type { Flag, Flags } from "../../../machine/command-kit/flags.ts"
import type { Subcommand } from "../../../machine/command-kit/subcommands.ts"
import { openCluster, type Cluster } from "../cluster.ts"
import { applyMethodOf, deploy, deployFlags, dryRunOf, waits, warnOfDeprecatedFlags } from "../deploy.ts"
import { ownedTargets } from "../objects.ts"
import { setStatus, timestamp, type Release } from "../release.ts"
import { createRecord, historyOf, notFound, pruneHistory, updateRecord } from "../storage.ts"

/** The flags of commands that add a revision to a release. */
export const revisionFlags: readonly Flag[] = [
  { name: "cleanup-on-fail", type: "bool" },
  { name: "history-max", type: "whole" },
  { name: "server-side", type: "text" },
]

export const historyLimit = (flags: Flags): number => flags.int("history-max", 10)

/** Deploys the stored manifest of an earlier revision as a new one. Nothing is rendered. 0 means the one before the last. */
export function* rollBack(cluster: Cluster, flags: Flags, name: string, revision: number): Run<void> {
  const history = yield* historyOf(cluster, name)
  const current = history.at(-1)
  if (!current) throw commandError(notFound)
  const desired = revision || current.version - 1
  const earlier = history.find(({ version }) => version === desired)
  if (!earlier) throw commandError(`release has no ${desired} version`)
  const release: Release = {
    ...earlier,
    version: current.version + 1,
    apply_method: applyMethodOf(flags, earlier),
    info: {
      first_deployed: current.info.first_deployed,
      last_deployed: yield* timestamp(),
      description: `Rollback to ${desired}`,
      status: "pending-rollback",
      ...(earlier.info.notes === undefined ? {} : { notes: earlier.info.notes }),
    },
  }
  if (dryRunOf(flags) !== "none") return
  const previous = yield* ownedTargets(cluster, current, "current release manifest")
  const targets = yield* ownedTargets(cluster, release, "new release manifest")
  yield* pruneHistory(cluster, history, historyLimit(flags))
  yield* createRecord(cluster, release)
  const failure = yield* deploy(cluster, flags, { action: "rollback", release, previous, targets })
  const replaced = history.filter((each) =>
    failure ? failure.stage === "apply" && each === current : each.info.status === "deployed",
  )
  for (const old of replaced) {
    setStatus(old, "superseded")
    // Pruning may have deleted that record.
    yield* failureOf(updateRecord(cluster, old))
  }
  const timedOut = failure?.stage === "wait"
  if (!failure) setStatus(release, "deployed")
  else setStatus(release, "failed", `${timedOut ? "Release" : "Rollback"} ${goQuote(name)} failed: ${failure.message}`)
  yield* updateRecord(cluster, release)
  if (failure) throw commandError(timedOut ? `release ${name} failed: ${failure.message}` : failure.message)
}

export const rollback: Subcommand = {
  name: "rollback",
  usage: "<RELEASE> [REVISION]",
  summary: "Deploy an earlier revision again, as a new one",
  args: [1, 2],
  flags: [...deployFlags, ...revisionFlags],
  *run({ args: [name = "", revision = "0"], flags }) {
    if (!/^\d+$/.test(revision))
      throw commandError(
        `could not convert revision to a number: strconv.Atoi: parsing ${goQuote(revision)}: invalid syntax`,
      )
    waits(flags)
    yield* warnOfDeprecatedFlags(flags)
    yield* rollBack(yield* openCluster(flags), flags, name, Number(revision))
    yield* print("Rollback was a success! Happy Helming!\n")
  },
}
