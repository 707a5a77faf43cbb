import { useSyncExternalStore } from "react"
import { setTextSpacing, textSpacing, type TextSpacing } from "../layout/text-width.ts"

/** No event reports a change of spacing, but a hidden sample text changes its size. */
function watchSpacing(onChange: () => void): () => void {
  const sample = Object.assign(document.createElement("span"), {
    className: "invisible fixed top-0",
    textContent: "x x",
  })
  const observer = new ResizeObserver(() => {
    const { fontSize, letterSpacing, wordSpacing } = getComputedStyle(sample)
    const ems = (length: string): number => Number.parseFloat(length) / Number.parseFloat(fontSize) || 0
    setTextSpacing({ letter: ems(letterSpacing), word: ems(wordSpacing) })
    onChange()
  })
  document.body.append(sample)
  observer.observe(sample)
  return () => {
    observer.disconnect()
    sample.remove()
  }
}

/** The spacing that the user has given the page's text. The layout makes room for it. */
export const useTextSpacing = (): TextSpacing => useSyncExternalStore(watchSpacing, textSpacing)
