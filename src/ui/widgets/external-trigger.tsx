import { useLayoutEffect, type Ref } from "react"

/** Uses an existing button as a Radix trigger, so that the popup is anchored to it and returns focus to it. */
export function ExternalTrigger({ button, ref }: { readonly button: HTMLElement; readonly ref?: Ref<HTMLElement> }) {
  // The ref is never cleared, because Radix returns focus to the button after this component has unmounted.
  useLayoutEffect(() => {
    if (typeof ref === "function") ref(button)
    else if (ref) ref.current = button
  }, [ref, button])
  return null
}
