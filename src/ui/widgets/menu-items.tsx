import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { useState } from "react"
import { useText } from "./text.ts"
import { Key } from "./icon-button.tsx"
import type { Action } from "./action.ts"

/** The classes of a menu item. */
export const itemStyle =
  "flex items-center gap-2.5 rounded px-2 py-1 outline-none data-highlighted:bg-hover data-highlighted:outline data-highlighted:outline-2 data-highlighted:outline-transparent forced-colors:data-highlighted:outline-[Highlight]"

/** Menu items, each with its hint or kubectl command below it. A destructive one must be pressed twice. */
export const MenuItems = ({ actions }: { readonly actions: readonly Action[] }) =>
  actions.map((action) => <MenuItem key={action.id} action={action} />)

function MenuItem({
  action: { id, icon: Icon, name, hint, line, press, destructive, confirmation, run },
}: {
  readonly action: Action
}) {
  const t = useText()
  const [isConfirming, setConfirming] = useState(false)
  return (
    <Dropdown.Item
      data-testid={id}
      className={itemStyle}
      onSelect={(event) => {
        if (!destructive || isConfirming) return run()
        event.preventDefault()
        setConfirming(true)
      }}
    >
      <Icon
        size={15}
        strokeWidth={1.75}
        aria-hidden="true"
        className={`shrink-0 ${isConfirming ? "text-failed" : "text-muted"}`}
      />
      <span>
        <span className={`block ${isConfirming ? "text-failed" : ""}`}>
          {isConfirming ? (confirmation ?? t("command>again")) : name}
        </span>
        <span
          translate={line === undefined ? "yes" : "no"}
          className={`block text-tiny text-muted ${line === undefined ? "" : "font-mono"}`}
        >
          {line ?? hint}
        </span>
      </span>
      {press !== undefined && (
        <span className="ml-auto pl-4 pointer-coarse:hidden">
          <Key>{press}</Key>
        </span>
      )}
    </Dropdown.Item>
  )
}
