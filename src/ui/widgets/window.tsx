import * as Dialog from "@radix-ui/react-dialog"
import { useState, type ReactNode } from "react"

interface Props {
  readonly title: string
  readonly about?: string
  /** The classes for its width and layout. */
  readonly className: string
  readonly testId: string
  readonly close: () => void
  /**
   * Called to move focus when the window closes. By default, focus returns to where it was before the window opened.
   */
  readonly leave?: () => void
  readonly children: ReactNode
}

/**
 * The element to return focus to when the window closes. If a menu is open, that is the menu's button, because its
 * items will be gone by then. Otherwise it is the focused element.
 */
function opener(): Element | null {
  return document.querySelector("[aria-haspopup=menu][aria-expanded=true]") ?? document.activeElement
}

/** A modal dialog that traps focus. It is mounted only while open. */
export function Window({ title, about, className, testId, close, leave, children }: Props) {
  const [before] = useState(opener)
  return (
    <Dialog.Root open onOpenChange={close}>
      <Dialog.Portal>
        <Dialog.Overlay className="fixed inset-0 z-40 bg-black/40" />
        <Dialog.Content
          {...(about === undefined ? { "aria-describedby": undefined } : {})}
          className={`floating appear fixed top-1/2 left-1/2 z-50 max-h-[calc(100dvh-24px)] -translate-1/2 p-5 one-pane:flex one-pane:flex-col one-pane:overflow-y-auto one-pane:*:flex-none ${className}`}
          data-testid={testId}
          onCloseAutoFocus={(event) => {
            event.preventDefault()
            if (leave) leave()
            else if (before instanceof HTMLElement) before.focus({ preventScroll: true })
          }}
        >
          <Dialog.Title className="text-[15px] font-semibold">{title}</Dialog.Title>
          {about !== undefined && <Dialog.Description className="mt-1.5 text-muted">{about}</Dialog.Description>}
          {children}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
