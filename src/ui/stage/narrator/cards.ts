// Says in a few sentences how the drawn cards have changed.
import { groupBy } from "../../../core/base/group.ts"
import { translateMessage } from "../../../messages/format.ts"
import type { GraphObject } from "../../../worker/protocol/diagram.ts"
import { speechText as t } from "../../widgets/speech-text.ts"
import { factText, sentences } from "../diagram/scene.ts"
import { withoutNumbers } from "./without-numbers.ts"

/** A card at one moment. Machines, processes and containers have no `object`. */
export interface DrawnCard {
  readonly description: string
  readonly object?: GraphObject | undefined
}

/** By the id of the card. */
export type Picture = ReadonlyMap<string, DrawnCard>

export interface Comparison {
  readonly before: Picture
  readonly after: Picture
  /** Whether an object is still in the cluster. A card also leaves when space is short. */
  readonly exists: (key: string) => boolean
  /** False when cards have come and gone because the view has changed. */
  readonly isSameView: boolean
  /** The Pods that were known before, drawn or not. A hidden namespace has none. */
  readonly earlierPods?: readonly GraphObject[]
}

type PodState = Exclude<GraphObject["look"], "none"> | "unscheduled" | "restarted" | "gone"

interface PodNews {
  readonly object: GraphObject
  readonly state: PodState
  readonly isNew?: boolean
}

const statusOf = ({ status }: GraphObject): string => factText(translateMessage, status)
const problemOf = (object: GraphObject | undefined): string => factText(translateMessage, object?.problem)
export const nameOf = ({ kind, name }: GraphObject): string => `${kind} ${name}`
const sentencesIn = (text: string): readonly string[] => text.split(/(?<=\.) /)

function stateOf({ look, pod, seen }: GraphObject): PodState {
  if (look === "starting" && pod?.node === "" && !seen) return "unscheduled"
  return look === "none" ? "unknown" : look
}

function podNews(before: GraphObject | undefined, object: GraphObject): PodNews | undefined {
  const state = stateOf(object)
  if (!before) return { object, state, isNew: !object.seen }
  if (state !== stateOf(before)) return { object, state }
  if (state !== "failed" && (object.pod?.restarts ?? 0) > (before.pod?.restarts ?? 0))
    return { object, state: "restarted" }
  return withoutNumbers(problemOf(object)) === withoutNumbers(problemOf(before)) || state === "failed"
    ? undefined
    : { object, state }
}

/** "2 new Pods of web on node-1". Generated names are left out, because they take long to say. */
function podsText(group: readonly PodNews[]): string {
  const [{ object, isNew }] = group as [PodNews]
  const { key, name, workload, revision, pod } = object
  const owner = workload.slice(workload.lastIndexOf("/") + 1)
  const isRollingOut = revision?.stage === "old" || revision?.stage === "new"
  const hasOwnName = workload === key || (group.length === 1 && /^-\d+$/.test(name.slice(owner.length)))
  const pods = hasOwnName
    ? t("pods>named", { name })
    : t(isNew ? "pods>newOf" : "pods>of", {
        count: group.length,
        workload: isRollingOut ? t("pods>revision", { workload: owner, number: revision.number }) : owner,
      })
  const isOnOneNode = pod?.node && group.every((each) => each.object.pod?.node === pod.node)
  return isOnOneNode ? t("pods>on", { pods, node: pod.node }) : pods
}

/** Pods of one workload that are in the same state share a sentence. */
function podSentences(news: readonly PodNews[]): readonly string[] {
  const groups = groupBy(news, ({ object, state, isNew }) =>
    [object.workload, object.revision?.number, state, isNew === true].join(" "),
  )
  return [...groups.values()].map((group) => {
    const [{ object, state }] = group as [PodNews]
    return sentences(
      t(`pods>state>${state}`, { count: group.length, pods: podsText(group), status: statusOf(object) }),
      state !== "gone" && problemOf(object),
    )
  })
}

function objectChange(before: GraphObject | undefined, object: GraphObject, hasPods: boolean): string {
  const name = nameOf(object)
  if (!before) return sentences(t("card>shown", { name }), problemOf(object))
  // Its Pods have said it already.
  const isRepeat = hasPods && (object.role === "workload" || object.role === "revision")
  const change = sentences(
    !isRepeat && statusOf(object) !== statusOf(before) && statusOf(object),
    withoutNumbers(problemOf(object)) !== withoutNumbers(problemOf(before)) && problemOf(object),
  )
  return change && t("card>changed", { name, change })
}

/** The new sentences of a card's accessible name. */
function descriptionChange(id: string, before: DrawnCard | undefined, { description }: DrawnCard): string {
  if (!before) return description
  const known = new Set(sentencesIn(before.description).map(withoutNumbers))
  const all = sentencesIn(description)
  const fresh = all.filter((each) => !known.has(withoutNumbers(each)))
  if (fresh.length === 0) return ""
  // The first sentence has the card's name.
  return fresh[0] === all[0] ? fresh.join(" ") : t("card>changed", { name: id, change: fresh.join(" ") })
}

/** Machines come first, because they are usually the cause. Then Pods, and then other objects. */
export function cardChanges({ before, after, exists, isSameView, earlierPods = [] }: Comparison): readonly string[] {
  // A lesson often changes the view just as a Pod is replaced.
  const isNewPod = ({ object }: DrawnCard): boolean =>
    object?.role === "pod" &&
    earlierPods.some(({ namespace }) => namespace === object.namespace) &&
    !earlierPods.some(({ key }) => key === object.key)
  const kept = [...after].filter(([id, card]) => isSameView || before.has(id) || isNewPod(card))
  const gone = [...before].flatMap(([id, { object }]) =>
    isSameView && object && !object.missing && !after.has(id) && !exists(id) ? [object] : [],
  )
  const objects = kept.flatMap(([id, { object }]) => (object ? [{ object, earlier: before.get(id)?.object }] : []))
  const hasPods = objects.some(({ object }) => object.role === "pod")
  const machines = kept.filter(([, { object }]) => !object)
  return [
    ...machines.map(([id, card]) => descriptionChange(id, before.get(id), card)),
    ...podSentences([
      ...gone.filter(({ role }) => role === "pod").map((object): PodNews => ({ object, state: "gone" })),
      ...objects.flatMap(({ object, earlier }) => (object.role === "pod" ? (podNews(earlier, object) ?? []) : [])),
    ]),
    ...objects.map(({ object, earlier }) => (object.role === "pod" ? "" : objectChange(earlier, object, hasPods))),
    ...gone.map((object) => (object.role === "pod" ? "" : t("card>gone", { name: nameOf(object) }))),
  ].filter((sentence) => sentence !== "")
}

/** The picture as it is: its Pods by node, and the other objects with their status. */
export function describeCards(picture: Picture): readonly string[] {
  const objects = [...picture.values()].flatMap(({ object }) => object ?? [])
  if (objects.length === 0) return [...picture.values()].map(({ description }) => description)
  const podsByNode = groupBy(
    objects.filter(({ role }) => role === "pod"),
    ({ pod }) => pod?.node ?? "",
  )
  const describe = (object: GraphObject): string =>
    t("card>changed", { name: nameOf(object), change: sentences(statusOf(object), problemOf(object)) })
  return [
    ...objects.filter(({ role }) => role !== "pod").map(describe),
    ...[...podsByNode.values()].flatMap((pods) =>
      podSentences(pods.map((object) => ({ object, state: stateOf(object) }))),
    ),
  ]
}
