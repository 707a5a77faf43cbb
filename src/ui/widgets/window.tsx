import * as Dialog from "@radix-ui/react-dialog"
import { useState, type ReactNode } from "react"

interface Props {
  readonly title: string
  readonly about?: string
  /** The classes for its width and layout. */
  readonly className: string
  readonly testId: string
  readonly close: () => void
  /** Moves focus when it closes. By default, focus returns to where it was. */
  readonly leave?: () => void
  readonly children: ReactNode
}

/** The focused element, or the button of its menu: a menu item is gone by the time the window closes. */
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
          className={`floating appear fixed top-1/2 left-1/2 z-50 max-h-[calc(100dvh-24px)] -translate-1/2 p-5 ${className}`}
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
