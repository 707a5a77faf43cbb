// Where Pods have no room for a card each, those of one workload and version share a card, with a slot for each.
import { baseName } from "../../../../core/base/base-name.ts"
import { groupBy } from "../../../../core/base/group.ts"
import type { Appearance } from "../cards/appearance.ts"
import { objectFrame, revisionBadge, versionBadge } from "../cards/object-card.ts"
import { slotsSpan } from "../cards/slots.ts"
import { atEnd, phrase, row, text, type Card } from "../layout/content.ts"
import { fold } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { isNamed } from "../named.ts"
import { sentences } from "../scene.ts"
import { withRole, type ClusterFacts } from "./facts.ts"

const prefix = "slots:"

export const isSlotsCard = (id: string): boolean => id.startsWith(prefix)

export interface FoldedPods {
  /** The Pods that keep a card of their own. */
  readonly single: readonly Appearance[]
  readonly shared: readonly Card[]
}

function sharedCard(sheet: Sheet, id: string, pods: readonly [Appearance, ...Appearance[]]): Card {
  const [first] = pods
  const { workload } = first.object
  const slots = slotsSpan(sheet, {
    object: {
      ...first.object,
      wanted: pods.length,
      slots: pods.map(({ object }) => ({ pod: object.key, look: object.look })),
    },
    slotColours: pods.map(({ colour }) => colour),
  })
  const name = baseName(workload)
  const frame = objectFrame({ ...first, object: { ...first.object, name, problem: undefined } })
  const looks = pods.map(({ object }) => object.look)
  const hasFailure = looks.includes("failed")
  const { revision } = first.object
  // A rollout that keeps the image has only revision numbers to tell its Pods apart.
  const isRolling = !first.hasOtherVersions && revision !== undefined && revision.stage !== "current"
  return {
    ...frame,
    marks: hasFailure && !looks.includes("ready") ? ["identity", "problem"] : frame.marks,
    id,
    selects: workload,
    description: sentences(...pods.map(({ description }) => description)),
    rows: [
      row(
        phrase(text(name, "name", sheet.density.body)),
        phrase(isRolling ? revisionBadge(sheet, revision) : versionBadge(first)),
        atEnd(phrase(slots ?? text(`× ${pods.length}`, "muted", sheet.density.small))),
      ),
    ],
  }
}

/**
 * Sorts the Pods of a node or an area. Of each workload, the first Pod with each problem keeps its card, and so does the
 * first that a step names. `problemOf` is empty for a Pod whose card states none.
 */
export function foldPods(
  sheet: Sheet,
  facts: ClusterFacts,
  owner: string,
  pods: readonly Appearance[],
  problemOf: (pod: Appearance) => string,
): FoldedPods {
  // A slot cannot show the facts that were asked for.
  const hasFacts = sheet.display.facts.length > 0
  if (sheet.fold < (hasFacts ? fold.facts : fold.pods)) return { single: pods, shared: [] }
  const showsFacts = (pod: Appearance): boolean =>
    hasFacts &&
    pod === withRole(facts, "pod").find(({ object }) => object.pod?.node && object.workload === pod.object.workload)
  const reasonToKeep = (pod: Appearance): string =>
    [
      problemOf(pod),
      showsFacts(pod) ? "facts" : "",
      ...facts.named.filter((key) => isNamed([key], pod.object.key)),
    ].join("")
  const kept = [
    ...groupBy(
      pods.filter((pod) => reasonToKeep(pod) !== ""),
      (pod) => `${pod.object.workload} ${reasonToKeep(pod)}`,
    ).values(),
  ].map(([first]) => first)
  const foldable = pods.filter((pod) => !kept.includes(pod))
  const groups = groupBy(
    foldable,
    ({ object }) => `${prefix}${owner} ${object.workload} ${object.version} ${object.versionIndex}`,
  )
  const shared = [...groups].flatMap(([id, [first, ...rest]]) => {
    // One ready Pod takes no more room with its name.
    if (!first || (rest.length === 0 && first.object.look === "ready")) return []
    for (const { object } of [first, ...rest]) sheet.folded.set(object.key, id)
    return sharedCard(sheet, id, [first, ...rest])
  })
  return { single: pods.filter(({ object }) => !sheet.folded.has(object.key)), shared }
}
