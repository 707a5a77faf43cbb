import { useSyncExternalStore } from "react"
import { setTextSpacing, textSpacing, type TextSpacing } from "../layout/text-width.ts"

/** No event reports a change of spacing, but a hidden sample text changes its size. */
function watchSpacing(onChange: () => void): () => void {
  const sample = Object.assign(document.createElement("span"), {
    // At this size, only rounding makes the text a whole number of pixels wide.
    className: "invisible fixed top-0 text-[13.3px] [font-kerning:none] [text-rendering:geometricPrecision]",
    textContent: "x x",
  })
  const observer = new ResizeObserver(() => {
    const { fontSize, letterSpacing, wordSpacing } = getComputedStyle(sample)
    const ems = (length: string): number => Number.parseFloat(length) / Number.parseFloat(fontSize) || 0
    const isRounded = Number.isInteger(sample.getBoundingClientRect().width)
    setTextSpacing({ letter: ems(letterSpacing), word: ems(wordSpacing), isRounded })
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
