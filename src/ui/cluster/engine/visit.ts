import { translateMessage } from "../../../messages/format.ts"
import { refuse } from "./world.ts"
import { closeDialog } from "../../view-state/settings.ts"

/** Whether this page is a sandboxed frame, which has no origin and cannot open tabs. */
export const isSandboxed = (): boolean => origin === "null"

/** Opens a URL, relative to this page, in a new tab. In a sandbox it shows a message instead. */
export function visit(address: string): void {
  const { href } = new URL(address, document.baseURI)
  if (!isSandboxed()) return void open(href, "_blank", "noopener,noreferrer")
  // Close any dialog, which would hide the message.
  closeDialog()
  refuse({ message: translateMessage("embedded>closed", { address: href }) })
}

/** Opens a clicked `target="_blank"` link with `visit`, since a sandboxed frame would silently ignore the click. */
export function visitLink(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest<HTMLAnchorElement>("a[target=_blank]") : null
  if (!link) return
  event.preventDefault()
  visit(link.href)
}
