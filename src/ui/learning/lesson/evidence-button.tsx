import { X, type LucideIcon } from "lucide-react"
import { useEffect, useRef, useState, type ReactNode } from "react"
import { isGuided } from "../../view-state/panes.ts"
import { settings, showSheet } from "../../view-state/settings.ts"
import { Button } from "../../widgets/button.tsx"
import { IconButton } from "../../widgets/icon-button.tsx"
import { PaneBar } from "../../widgets/pane-bar.tsx"
import { RendersInPlace, TrialSlot } from "../../widgets/slot.tsx"
import { useText } from "../../widgets/text.ts"

interface Props {
  readonly icon: LucideIcon
  readonly label: string
  readonly title: string
  /** Its buttons have the test ids `show-NAME` and `close-NAME`. */
  readonly name: string
  readonly children: ReactNode
}

const takeFocus = (element: HTMLElement | null): void => element?.focus({ preventScroll: true })

/** A button that puts the evidence for a task's verdict on the stage. */
export function EvidenceButton({ icon, label, title, name, children }: Props): ReactNode {
  const t = useText()
  const [isOpen, setIsOpen] = useState(false)
  const opener = useRef<HTMLElement>(undefined)
  // The evidence would cover a tool that opens.
  useEffect(
    () => settings.subscribe((state, before) => state.choices.opened !== before.choices.opened && setIsOpen(false)),
    [],
  )
  const close = (): void => {
    setIsOpen(false)
    opener.current?.focus()
  }
  return (
    <>
      <Button
        icon={icon}
        className="-ml-2 self-start justify-self-start font-medium text-accent!"
        aria-expanded={isOpen}
        onClick={({ currentTarget }) => {
          opener.current = currentTarget
          if (isGuided(settings.getState())) showSheet("diagram")
          setIsOpen(!isOpen)
        }}
        data-testid={`show-${name}`}
      >
        {label}
      </Button>
      {isOpen && (
        <RendersInPlace value={false}>
          <TrialSlot.Content fallbackClassName="w-full">
            <section
              ref={takeFocus}
              tabIndex={-1}
              aria-label={title}
              className="flex h-full flex-col outline-none not-last:hidden"
            >
              <PaneBar>
                <span className="min-w-0 flex-1 truncate px-1.5 font-semibold">{title}</span>
                <IconButton icon={X} label={t("dock>close")} onClick={close} data-testid={`close-${name}`} />
              </PaneBar>
              {children}
            </section>
          </TrialSlot.Content>
        </RendersInPlace>
      )}
    </>
  )
}
