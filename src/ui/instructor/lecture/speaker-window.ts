import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { translateMessage } from "../../../messages/format.ts"

const speakerWindow = createStore<Window | undefined>()(() => undefined)

/** Where the speaker view is rendered, while its window is open. */
export const useSpeakerBody = (): HTMLElement | undefined => useStore(speakerWindow, (shown) => shown?.document.body)

/** Opens an empty window with the page's styles. False if the browser blocks it. */
export function openSpeakerWindow(onKey: (event: KeyboardEvent) => void): boolean {
  const known = speakerWindow.getState()
  if (known && !known.closed) {
    known.focus()
    return true
  }
  const opened = open("", "", "popup,width=640,height=600")
  if (!opened) return false
  const { head, documentElement } = opened.document
  for (const style of document.querySelectorAll<HTMLElement>("link[rel=stylesheet], style")) {
    const copy = head.appendChild(style.cloneNode(true) as HTMLElement)
    if (style instanceof HTMLLinkElement) copy.setAttribute("href", style.href)
  }
  opened.document.title = translateMessage("lecture>speaker>title")
  documentElement.lang = document.documentElement.lang
  documentElement.dataset["theme"] = document.documentElement.dataset["theme"]
  opened.addEventListener("keydown", onKey, true)
  opened.addEventListener("pagehide", () => speakerWindow.setState(undefined, true))
  addEventListener("pagehide", closeSpeakerWindow)
  speakerWindow.setState(opened, true)
  return true
}

export function closeSpeakerWindow(): void {
  speakerWindow.getState()?.close()
  speakerWindow.setState(undefined, true)
}
