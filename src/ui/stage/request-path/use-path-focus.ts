import { useEffect, useRef, type RefObject } from "react"
import { useStore } from "zustand"
import { notePathFocused, requestChoice } from "../../tools/actions/request-path.ts"

/** A ref for the element that takes the focus once the user has asked for a request's path. */
export function usePathFocus(): RefObject<HTMLDivElement | null> {
  const root = useRef<HTMLDivElement>(null)
  const wantsFocus = useStore(requestChoice, (state) => state.wantsFocus)
  useEffect(() => {
    if (!wantsFocus) return
    notePathFocused()
    // The path may appear only after a command has run. The terminal then keeps the focus.
    if (!document.activeElement?.matches("input, textarea")) root.current?.focus({ preventScroll: true })
  }, [wantsFocus])
  return root
}
