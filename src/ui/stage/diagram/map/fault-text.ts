import { groupBy } from "../../../../core/base/group.ts"
import { translateMessage } from "../../../../messages/format.ts"
import { addPathMessages, wordsText } from "../../../../messages/path-text.ts"
import type { CardFault } from "../../../../worker/protocol/map.ts"
import { factText, sentences } from "../scene.ts"
import { mapText } from "./text.ts"

addPathMessages()

/** The fault, and then what its card or its path knows of the reason. */
export function faultSentence(
  { say, about, detail, sentences: more = [] }: CardFault,
  reachesVisitors = false,
): string {
  const words = mapText(`fault>${say}`, about)
  return sentences(
    reachesVisitors ? mapText("visitorsFail", { fault: words }) : words,
    say !== "dnsDown" && factText(translateMessage, detail),
    ...more.map(wordsText),
  )
}

/** Faults with one reason have one key, such as those of a lost node, of a policy or of a missing ServiceAccount. */
function reasonOf({ key, about, detail }: CardFault): string {
  const [, namespace] = key.split("/")
  const policies = about["policies"] && `${namespace}/${about["policies"]}`
  const shared = about["node"] ?? policies ?? factText(translateMessage, detail)
  return shared ? String(shared) : key
}

/** What there is besides the first fault. */
export function otherFaultsText(faults: readonly CardFault[]): string {
  const [first = [], ...others] = groupBy(
    faults.filter(({ role }) => role !== "affected"),
    reasonOf,
  ).values()
  return sentences(
    first.length > 1 && mapText("sameFault", { count: first.length - 1 }),
    others.length > 0 && mapText("moreFaults", { count: others.length }),
  )
}
