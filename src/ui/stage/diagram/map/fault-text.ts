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
