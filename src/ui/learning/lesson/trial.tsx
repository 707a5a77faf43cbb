import { FlaskConical, X } from "lucide-react"
import { useEffect, useRef, useState, type ReactNode } from "react"
import type { GoalReport } from "../../../worker/protocol/scenario.ts"
import { diagnoseGoal } from "../../cluster/engine/connection.ts"
import { TrialHistory } from "../../tools/why/goal-feedback.tsx"
import { isGuided } from "../../view-state/panes.ts"
import { settings, showSheet } from "../../view-state/settings.ts"
import { Button } from "../../widgets/button.tsx"
import { IconButton } from "../../widgets/icon-button.tsx"
import { PaneBar } from "../../widgets/pane-bar.tsx"
import { RendersInPlace, TrialSlot } from "../../widgets/slot.tsx"
import { useText } from "../../widgets/text.ts"

interface Props {
  readonly goal: string
  /** That of a failed test. The worker runs a test that has passed again. */
  readonly report?: GoalReport | undefined
}

/** A button that puts the figure of a task's test on the stage. */
export function Trial(props: Props): ReactNode {
  const t = useText()
  const [isOpen, setIsOpen] = useState(false)
  const opener = useRef<HTMLElement>(undefined)
  // The figure would cover a tool that opens.
  useEffect(() => settings.subscribe((state, before) => state.openTabs !== before.openTabs && setIsOpen(false)), [])
  const close = (): void => {
    setIsOpen(false)
    opener.current?.focus()
  }
  return (
    <>
      <Button
        icon={FlaskConical}
        className="-ml-2 self-start justify-self-start font-medium text-accent!"
        aria-expanded={isOpen}
        onClick={({ currentTarget }) => {
          opener.current = currentTarget
          if (isGuided(settings.getState())) showSheet("diagram")
          setIsOpen(!isOpen)
        }}
        data-testid="show-trial"
      >
        {t("lesson>check>trial")}
      </Button>
      {isOpen && (
        <RendersInPlace value={false}>
          <TrialSlot.Content fallbackClassName="w-full">
            <TrialPane {...props} onClose={close} />
          </TrialSlot.Content>
        </RendersInPlace>
      )}
    </>
  )
}

const takeFocus = (element: HTMLElement | null): void => element?.focus({ preventScroll: true })

function TrialPane({ goal, report: failed, onClose }: Props & { readonly onClose: () => void }): ReactNode {
  const t = useText()
  const [passed, setPassed] = useState<GoalReport>()
  useEffect(() => {
    if (!failed) void diagnoseGoal({ goal, wantsTrial: true }).then(setPassed)
  }, [goal, failed])
  const report = failed ?? passed
  return (
    <section
      ref={takeFocus}
      tabIndex={-1}
      aria-label={t("why>goal>trial")}
      className="flex h-full flex-col outline-none not-last:hidden"
    >
      <PaneBar>
        <span className="min-w-0 flex-1 truncate px-1.5 font-semibold">{t("why>goal>trial")}</span>
        <IconButton icon={X} label={t("dock>close")} onClick={onClose} data-testid="close-trial" />
      </PaneBar>
      {report?.trial ? (
        <TrialHistory report={report} fills />
      ) : (
        <output className="m-auto p-4 text-muted">
          {t(report ? "lesson>check>trialEmpty" : "lesson>check>trialLoading")}
        </output>
      )}
    </section>
  )
}
