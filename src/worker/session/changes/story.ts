// Finds an incident's faulty changes and their effects, by comparing its opening with the moment before its cause.
import { micros, seconds } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { changesBetween } from "../../../world/changes/changes.ts"
import { newCommits } from "../../../world/changes/commits.ts"
import type { Change } from "../../../world/changes/contract.ts"
import { isDeclared, storedObjects } from "../../../world/changes/objects.ts"
import { journalOf } from "../../../world/cluster/journal/journal.ts"
import type { Interval } from "../../../world/history/contract.ts"
import { toSeconds } from "../../../world/history/intervals.ts"
import { readBuckets } from "../../../world/history/requests.ts"
import { readTracks, type HeldStatus, type Track } from "../../../world/history/tracks.ts"
import { culpritKey, type Culprit } from "../../../world/scenarios/culprit.ts"
import { podOf } from "../../../world/scenarios/preserve/inventory.ts"
import { failuresOf } from "../../../world/traffic/buckets.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { Effect, IncidentStory } from "../../protocol/changes.ts"
import { workloadsOf } from "./workloads.ts"
import { isTaintController, taintsPath } from "../../../world/changes/taints.ts"

const effectsMax = 4
/** A healthy Pod also takes a while to become ready. */
const startupSeconds = 20

const keyOfChange = (change: Change): string =>
  change.type === "object"
    ? change.key
    : culpritKey(change.type === "file" ? { type: "machine", name: change.machine } : change)

/** The taints that a Node gets when its machine fails are an effect, and not the change at fault. */
const isReaction = (change: Change): boolean =>
  change.type === "object" &&
  isTaintController(change.writer) &&
  change.excerpts.map(({ heading }) => heading).join() === taintsPath

export function storyOf(
  before: Kernel,
  opening: Kernel,
  culprits: readonly Culprit[],
): Omit<IncidentStory, "type" | "id"> {
  const keys = culprits.map(culpritKey)
  // A commit at fault can be older than the incident.
  const changes = [
    ...newCommits(undefined, opening),
    ...changesBetween(before, opening).filter((change) => change.type !== "commit" && !isReaction(change)),
  ]
  const window = { from: toSeconds(before.now), until: toSeconds(opening.now) }
  const decoys = decoysIn(before).filter((key) => !keys.includes(key))
  const failures = [...readBuckets(opening, window).values()]
    .flat()
    .filter(({ from, bucket }) => from >= window.from && failuresOf(bucket) > 0)
  return {
    causes: keys.flatMap((key) => changes.filter((change) => keyOfChange(change) === key)),
    effects: effectsIn(opening, window, decoys),
    firstFailureAt: failures.length > 0 ? seconds(Math.min(...failures.map(({ from }) => from))) : undefined,
    decoys,
    workloads: workloadsOf(keys, storedObjects(opening)),
  }
}

/** The workloads that were created by hand, in a cluster that deploys from Git. */
function decoysIn(kernel: Kernel): readonly string[] {
  const objects = [...storedObjects(kernel)].filter(([, object]) => isDeclared(object))
  const isDeployed = ([, object]: (typeof objects)[number]): boolean =>
    listAt(object, "metadata", "managedFields").some((entry) => textAt(entry, "manager").startsWith("argocd"))
  if (!objects.some(isDeployed)) return []
  return objects
    .filter(
      (entry) =>
        !isDeployed(entry) &&
        (podOf(entry[1]) !== undefined || /^(horizontalpod|persistentvolumeclaims)/.test(entry[0])),
    )
    .filter(([, object]) =>
      listAt(object, "metadata", "managedFields").some((entry) =>
        /^kubectl-(create|run)/.test(textAt(entry, "manager")),
      ),
    )
    .map(([key]) => key)
}

function effectsIn(kernel: Kernel, window: Interval, decoys: readonly string[]): readonly Effect[] {
  const journal = journalOf(kernel)
  const tracks = journal ? [...readTracks(journal, { hiddenNamespaces: [] }).values()] : []
  const groupOf = ({ key, statuses }: Track): string => statuses[0]?.pod?.group ?? key
  const isBad = ({ look, from, until }: HeldStatus): boolean =>
    look === "failed" ||
    look === "unknown" ||
    ((look === "notReady" || look === "starting") && Math.min(until, window.until) - from > startupSeconds)
  const brokenBefore = tracks
    .filter(({ statuses }) =>
      statuses.some((each) => isBad(each) && each.from < window.from && each.until > window.from),
    )
    .map(groupOf)
  const effects = tracks
    .filter(
      (track) =>
        !track.key.startsWith("leases/") &&
        ![...decoys, ...brokenBefore].some((key) => key === groupOf(track) || key === track.key),
    )
    .flatMap((track) =>
      track.statuses
        .filter((status) => status.from >= window.from && isBad(status))
        .map(({ from, state, detail = "" }) => ({
          group: groupOf(track),
          at: micros(Math.round(from * 1e6)),
          key: track.key,
          state,
          detail,
        })),
    )
    .toSorted((a, b) => a.at - b.at)
  // A failed node takes its system Pods with it, which says nothing about the users.
  const hasFailedNode = effects.some(({ key }) => key.startsWith("nodes/"))
  return effects
    .filter(({ key }) => !hasFailedNode || !/^pods\/(kube-|monitoring\/)/.test(key))
    .filter((effect) => effects.find(({ group }) => group === effect.group) === effect)
    .slice(0, effectsMax)
    .map(({ group: _group, ...effect }) => effect)
}
