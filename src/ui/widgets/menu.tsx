import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { Check, ChevronRight, type LucideIcon } from "lucide-react"
import { useState, type ComponentProps, type FocusEvent, type ReactNode } from "react"
import { ExternalTrigger } from "./external-trigger.tsx"
import type { MenuProps } from "./menu-button.tsx"
import { itemStyle } from "./menu-items.tsx"

/** A menu anchored to its button. It is mounted only while open. */
export function Menu({ button, close, className = "", ...rest }: MenuProps & ComponentProps<typeof Dropdown.Content>) {
  const onFocus = useFocusFirstItem()
  return (
    <Dropdown.Root open modal={false} onOpenChange={close}>
      <Dropdown.Trigger asChild>
        <ExternalTrigger button={button} />
      </Dropdown.Trigger>
      <Dropdown.Portal>
        <Dropdown.Content
          align="end"
          sideOffset={4}
          collisionPadding={8}
          aria-label={button.ariaLabel ?? button.innerText}
          className={`floating appear z-40 max-h-(--radix-dropdown-menu-content-available-height) overflow-y-auto p-1 ${className}`}
          onFocus={onFocus}
          // Leave the focus in the terminal or field that an item has opened.
          onCloseAutoFocus={(event) => document.activeElement !== document.body && event.preventDefault()}
          // Do not treat a click on the menu's button as an outside click, because the button's own handler already
          // closes the menu.
          onInteractOutside={(event) =>
            event.target instanceof Node && button.contains(event.target) && event.preventDefault()
          }
          {...rest}
        />
      </Dropdown.Portal>
    </Dropdown.Root>
  )
}

/** Returns a focus handler that moves to the first item if the menu was opened with the keyboard. */
export function useFocusFirstItem(): (event: FocusEvent) => void {
  const [byKey] = useState(() => document.activeElement?.matches(":focus-visible") ?? false)
  return ({ target, currentTarget }) => {
    if (byKey && target === currentTarget)
      currentTarget.querySelector<HTMLElement>("[role^=menuitem]:not([data-disabled])")?.focus()
  }
}

const choiceStyle =
  "flex items-center gap-2 rounded py-1 pr-3 pl-2 outline-none data-highlighted:bg-hover forced-colors:data-highlighted:outline-2"

/** A checkbox item that leaves the menu open. */
export function Choice({
  on,
  change,
  children,
}: {
  readonly on: boolean
  readonly change: (on: boolean) => void
  readonly children: ReactNode
}) {
  return (
    <Dropdown.CheckboxItem
      checked={on}
      className={choiceStyle}
      onCheckedChange={change}
      onSelect={(event) => event.preventDefault()}
    >
      <CheckMark />
      {children}
    </Dropdown.CheckboxItem>
  )
}

/** One option of a `Dropdown.RadioGroup`. */
export function RadioChoice({ children, ...rest }: ComponentProps<typeof Dropdown.RadioItem>): ReactNode {
  return (
    <Dropdown.RadioItem className={choiceStyle} {...rest}>
      <CheckMark />
      {children}
    </Dropdown.RadioItem>
  )
}

function CheckMark(): ReactNode {
  return (
    <span className="size-4">
      <Dropdown.ItemIndicator>
        <Check size={14} aria-hidden="true" />
      </Dropdown.ItemIndicator>
    </span>
  )
}

/** Starts a new section of a menu. */
export function MenuHeading({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    <Dropdown.Label className="mt-1 border-t border-line px-2 pt-2 pb-1 text-small first:mt-0 first:border-0 text-muted">
      {children}
    </Dropdown.Label>
  )
}

export const MenuSeparator = (): ReactNode => <Dropdown.Separator className="my-1 h-px bg-line first:hidden" />

interface SubmenuProps {
  readonly id: string
  readonly icon?: LucideIcon
  readonly name: string
  readonly hint?: string
  readonly children: ReactNode
}

export function Submenu({ id, icon: Icon, name, hint, children }: SubmenuProps): ReactNode {
  return (
    <Dropdown.Sub>
      <Dropdown.SubTrigger className={`${itemStyle} data-[state=open]:bg-hover`} data-testid={id}>
        <span className="w-[15px] text-muted">{Icon && <Icon size={15} strokeWidth={1.75} aria-hidden="true" />}</span>
        <span className="grow">
          {name}
          {hint && <span className="block text-tiny text-muted">{hint}</span>}
        </span>
        <ChevronRight size={14} strokeWidth={1.75} aria-hidden="true" className="text-muted" />
      </Dropdown.SubTrigger>
      <SubmenuContent>{children}</SubmenuContent>
    </Dropdown.Sub>
  )
}

/** Where a submenu has no room beside its menu, as on a phone, this moves it over the menu and into the window. */
const intoWindow =
  "[--overflow:max(0px,100%_-_var(--radix-popper-available-width))] data-[side=left]:left-(--overflow) data-[side=right]:right-(--overflow)"

export const SubmenuContent = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <Dropdown.Portal>
    <Dropdown.SubContent
      sideOffset={4}
      collisionPadding={8}
      className={`${intoWindow} floating appear relative z-40 max-h-(--radix-dropdown-menu-content-available-height) max-w-[min(360px,100vw-48px)] min-w-44 overflow-y-auto p-1`}
    >
      {children}
    </Dropdown.SubContent>
  </Dropdown.Portal>
)
