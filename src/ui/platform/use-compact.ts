import { useSyncExternalStore } from "react"
import { isEmbedded } from "./is-embedded.ts"

/** Returns a hook that tells whether a media query matches. */
export function mediaHook(query: string): () => boolean {
  const media = matchMedia(query)
  const subscribe = (listener: () => void): (() => void) => {
    media.addEventListener("change", listener)
    return () => media.removeEventListener("change", listener)
  }
  return function useMedia() {
    return useSyncExternalStore(subscribe, () => media.matches)
  }
}

/** Whether to use dense controls and the plain editor: on a small screen, and in an embed of any size. */
export const useCompact = mediaHook(isEmbedded ? "all" : "(width < 900px), (height < 560px)")

/** Whether there is room for only one tool beside the task. */
export const useIsPhone = mediaHook("(width < 700px), (height < 460px)")

/** A desktop window that is zoomed to 300% or more. The style sheet's variant `one-pane` has the same query. */
const onePane = "(width < 600px) and (height < 340px) and (not (pointer: coarse))"

/** Whether there is room for only one pane, so that even the task is a tab. */
export const useIsOnePane = mediaHook(onePane)

/** Whether there is room for the site's links in the header. */
export const useIsWide = mediaHook("(width >= 1200px)")

/** Whether this is a touch device, on which xterm's keyboard input does not work well. */
export const useIsTouch = mediaHook("(pointer: coarse)")
