import * as Tooltip from "@radix-ui/react-tooltip"
import { useEffect, useLayoutEffect, type ComponentProps, type RefCallback } from "react"
import { Key } from "./icon-button.tsx"

/** The tooltip with a button's name and shortcut. */
export function Tip({ button }: { readonly button: HTMLElement }) {
  return (
    <Tooltip.Provider delayDuration={500} skipDelayDuration={200}>
      <Tooltip.Root>
        <Tooltip.Trigger asChild>
          <Trigger button={button} />
        </Tooltip.Trigger>
        {/* The tooltip does not fade in. If it were still animating when the pointer left, it would also close the next button's tooltip. */}
        <Tooltip.Portal>
          <Tooltip.Content
            sideOffset={6}
            collisionPadding={6}
            className="floating z-50 flex items-center gap-2 px-2 py-1 text-small text-text"
          >
            <Words button={button} />
          </Tooltip.Content>
        </Tooltip.Portal>
      </Tooltip.Root>
    </Tooltip.Provider>
  )
}

/** Reads the label when the tooltip opens, since it may have changed after the pointer arrived. */
function Words({ button }: { readonly button: HTMLElement }) {
  const press = button.getAttribute("aria-keyshortcuts")
  return (
    <>
      {button.ariaLabel}
      {press !== null && <Key>{press}</Key>}
    </>
  )
}

type TriggerHandlers = Pick<
  ComponentProps<"button">,
  "onPointerMove" | "onPointerLeave" | "onPointerDown" | "onFocus" | "onBlur" | "onClick"
>

/** Uses an existing button as the tooltip's trigger, and forwards its events. */
function Trigger({
  button,
  ref,
  ...handlers
}: TriggerHandlers & { readonly button: HTMLElement; readonly ref?: RefCallback<HTMLElement> }) {
  useLayoutEffect(() => void ref?.(button), [ref, button])
  useEffect(() => {
    const ended = new AbortController()
    for (const [name, handler] of Object.entries(handlers))
      if (typeof handler === "function")
        button.addEventListener(name.slice(2).toLowerCase(), handler as unknown as EventListener, {
          signal: ended.signal,
        })
    return () => ended.abort()
  })
  // The button was hovered or focused before these listeners were attached, so repeat that event.
  useEffect(() => {
    if (button.matches(":hover")) button.dispatchEvent(new PointerEvent("pointermove"))
    else if (button.matches(":focus-visible")) button.dispatchEvent(new FocusEvent("focus"))
  }, [button])
  return null
}
