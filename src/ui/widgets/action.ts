import type { LucideIcon } from "lucide-react"

/** A user action. Menus, buttons, shortcuts, the help and the palette all use this one definition. */
export interface Action {
  /** Its test ID: "action-host/crash". */
  readonly id: string
  readonly icon: LucideIcon
  readonly name: string
  /** A description of its effect. */
  readonly hint?: string
  /** Its keyboard shortcut, as displayed. */
  readonly press?: string | undefined
  /** The equivalent kubectl command. */
  readonly line?: string
  /** Whether it deletes something, and so needs confirmation. */
  readonly destructive?: boolean
  /** What the item says while it waits for that confirmation, if not "Press again to delete". */
  readonly confirmation?: string
  readonly run: () => void
}
