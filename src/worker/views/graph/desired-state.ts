// What a controller wants, beside the Pods that it has.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { fromMap, selectorText, type SelectorObject } from "../../../core/api/selectors.ts"
import { groupBy } from "../../../core/base/group.ts"
import { parseInstant } from "../../../core/base/instant.ts"
import { seconds } from "../../../core/base/time.ts"
import type { GraphObject, HeldImage, Slot } from "../../protocol/diagram.ts"
import { podKey, type ObjectIndex } from "./object-index.ts"

/** How long a Pod counts as new, so that a reader can still see who started it. Its controller's first Pods need less. */
const newSpans = { first: seconds(12), later: seconds(30) }
/** A Pod that is this much older than the next one was started for another reason. */
const batchGap = seconds(10)

/** Where one tag of a workload stands for several images, their digests tell them apart. The oldest Pod comes first. */
export function withBuilds(objects: readonly GraphObject[]): readonly GraphObject[] {
  const tagOf = ({ workload, version }: GraphObject): string => `${workload} ${version}`
  const running = groupBy(
    objects.filter(({ facts }) => facts?.digests),
    tagOf,
  )
  return objects.map((object) => {
    const digest = object.facts?.digests.slice(0, 4)
    const builds = [...new Set(running.get(tagOf(object))?.map(({ facts }) => facts?.digests.slice(0, 4)))]
    if (!digest || builds.length < 2) return object
    const versionIndex = (object.versionIndex ?? 0) + builds.indexOf(digest)
    return { ...object, version: `${object.version ?? ""}@${digest}`, versionIndex }
  })
}

/** A card has one note, and the one about a missing owner matters least. */
export const hasRoomForNote = ({ detail }: GraphObject): boolean =>
  detail === undefined || (typeof detail === "object" && detail.say === "noOwner")

/** Says on a Pod that the registry now has another image under the tag that it runs. */
export const withMovedTags = (
  objects: readonly GraphObject[],
  { all }: Pick<ObjectIndex, "all">,
  pushed: readonly HeldImage[],
): readonly GraphObject[] =>
  objects.map((object) => {
    const running = object.facts?.digests
    if (!running || pushed.length === 0) return object
    const [container, ...others] = (all.get(object.key) as Pod).spec.containers
    const tagged = pushed.find(({ fullName }) => fullName === container?.image)
    const hasMoved = others.length === 0 && tagged !== undefined && tagged.digest !== running
    return hasMoved && hasRoomForNote(object) ? { ...object, detail: { say: "tagMoved" } } : object
  })

/** The selector that its author wrote, without the label that a Deployment adds for each ReplicaSet. */
export function selectorOf(controller: ApiObject): string | undefined {
  const { selector } = (controller as { readonly spec?: { readonly selector?: SelectorObject } }).spec ?? {}
  const labels = Object.entries(selector?.matchLabels ?? {}).filter(([key]) => key !== "pod-template-hash")
  if (labels.length === 0 || selector?.matchExpressions?.length) return undefined
  return selectorText(fromMap(Object.fromEntries(labels)))
}

/** A controller counts neither a Pod that is being deleted nor one that has finished. */
const isActive = ({ metadata, status }: Pod): boolean =>
  !metadata.deletionTimestamp && status.phase !== "Succeeded" && status.phase !== "Failed"

const createdAt = (index: ObjectIndex, key: string): number =>
  parseInstant(index.all.get(key)?.metadata.creationTimestamp ?? "") ?? 0

/** The newest Pod, and those of its version that were created shortly before it. */
function latestBatch(index: ObjectIndex, pods: readonly GraphObject[]): ReadonlySet<string> {
  const newestFirst = pods
    .map(({ key, version }) => ({ key, version, at: createdAt(index, key) }))
    .toSorted((a, b) => b.at - a.at)
  const alike = newestFirst.filter(({ version }) => version === newestFirst[0]?.version)
  const last = alike.findIndex(({ at }, i) => at - (alike[i + 1]?.at ?? -Infinity) > batchGap)
  return new Set(alike.slice(0, last + 1).map(({ key }) => key))
}

/** Gives each controller a slot for each of its active Pods, oldest first, if all of them have a card. `instant` is the time of day. */
export function withSlots(
  objects: readonly GraphObject[],
  index: ObjectIndex,
  instant = Infinity,
): readonly GraphObject[] {
  const owned = objects
    .filter(({ key, pod }) => pod && isActive(index.all.get(key) as Pod))
    .flatMap((pod) => index.ancestry(pod.key).map((owner) => ({ owner, pod })))
  const drawn = new Set(objects.map(({ key }) => key))
  const undrawn = index.pods.filter((pod) => isActive(pod) && !drawn.has(podKey(pod)))
  const incomplete = new Set(undrawn.flatMap((pod) => index.ancestry(podKey(pod))))
  const podsOf = groupBy(owned, ({ owner }) => owner)
  const slotOf = (owner: string, batch: ReadonlySet<string>, { key, look, versionIndex, pod }: GraphObject): Slot => {
    const created = createdAt(index, key)
    const isFirst = look === "ready" && created - createdAt(index, owner) < seconds(5)
    // The kubelet restarts a container, and the controller has no part in it.
    const isNew = !pod?.restarts && instant - created < (isFirst ? newSpans.first : newSpans.later)
    return {
      pod: key,
      look,
      ...(versionIndex !== undefined && { versionIndex }),
      ...(isNew && { isNew }),
      ...(isNew && batch.has(key) && { isLatest: true }),
      ...(pod?.node === "" && { isUnscheduled: true }),
    }
  }
  return objects.map((object) => {
    if (object.wanted === undefined || incomplete.has(object.key)) return object
    const pods = (podsOf.get(object.key) ?? []).map(({ pod }) => pod)
    const batch = latestBatch(index, pods)
    return { ...object, slots: pods.map((pod) => slotOf(object.key, batch, pod)) }
  })
}
