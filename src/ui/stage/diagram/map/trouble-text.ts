import { translateMessage } from "../../../../messages/format.ts"
import { addPathMessages, wordsText } from "../../../../messages/path-text.ts"
import type { Trouble } from "../../../../worker/protocol/map.ts"
import { factText, sentences } from "../scene.ts"
import { mapText } from "./text.ts"

addPathMessages()

/** The fault, and then what its card or its path knows of the reason. */
export function troubleSentence(
  { say, about, detail, sentences: more = [] }: Trouble,
  reachesVisitors = false,
): string {
  const fault = mapText(`trouble>${say}`, about)
  return sentences(
    reachesVisitors ? mapText("visitorsFail", { fault }) : fault,
    say !== "dnsDown" && factText(translateMessage, detail),
    ...more.map(wordsText),
  )
}
