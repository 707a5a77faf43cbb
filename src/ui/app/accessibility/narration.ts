import { useEffect } from "react"
import { announce } from "../../platform/announce.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { startNarrator } from "../../stage/narrator/narrator.ts"
import { speechText as t } from "../../widgets/speech-text.ts"

/** Runs the narrator outside screen reader mode. A lesson takes the focus past the first tab stop, so it also offers the mode. */
export function Narration(): null {
  useEffect(startNarrator, [])
  useEffect(() => (isEmbedded ? undefined : announce(t("mode>offer"))), [])
  return null
}
