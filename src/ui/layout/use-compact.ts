import { useSyncExternalStore } from "react"
import { isEmbedded } from "../state/is-embedded.ts"

const roomy = matchMedia(isEmbedded ? "not all" : "(min-width: 900px) and (min-height: 560px)")
const watchRoom = (listener: () => void): (() => void) => {
  roomy.addEventListener("change", listener)
  return () => roomy.removeEventListener("change", listener)
}

/** Whether to use the compact layout: on a small screen, and in an embed of any size. */
export const useCompact = (): boolean => !useSyncExternalStore(watchRoom, () => roomy.matches)
