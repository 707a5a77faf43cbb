import { Clapperboard, Download, FastForward, PenLine } from "lucide-react"
import { useEffect, useState } from "react"
import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useCan } from "../../cluster/engine/policy.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { downloadText } from "../../platform/download.ts"
import type { MessageKey } from "../../../messages/format.ts"
import { useText } from "../../widgets/text.ts"
import { FaultForm } from "./fault-form.tsx"
import { useScenarioStore, loadFaults, setInstructorOpen } from "./scenario-store.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { setScenarioToBuild } from "./builder-session.ts"
import { openSitePage } from "../../navigation/links.ts"
import { exportScenario, previewSession, recover } from "./runner/actions.ts"
import { fastForwardSpeed } from "../../view-state/speed.ts"

/** The instructor tools: injecting faults manually, and exporting the session as a scenario. */
export function Instructor({ scenarioRun }: { readonly scenarioRun: ScenarioRunView | undefined }) {
  const t = useText()
  const isInstructorOpen = useScenarioStore((state) => state.isInstructorOpen)
  const faults = useScenarioStore((state) => state.faults)
  const isGraded = scenarioRun?.attempt !== undefined
  useEffect(() => {
    if (isInstructorOpen && faults.length === 0) void loadFaults()
  }, [isInstructorOpen, faults])
  return (
    <details
      open={isInstructorOpen}
      className="group rounded-lg border border-line"
      onToggle={({ currentTarget }) => setInstructorOpen(currentTarget.open)}
      data-testid="instructor"
    >
      <summary className="flex cursor-pointer items-center gap-1.5 rounded-lg px-3 py-2 text-small font-semibold text-muted hover:text-text">
        <Clapperboard size={14} aria-hidden="true" />
        {t("scenario>direct>title")}
      </summary>
      {isInstructorOpen && (
        <div className="grid gap-4 px-3 pb-3">
          {faults.length > 0 && <FaultForm faults={faults} />}
          {scenarioRun && <ActiveFaults scenarioRun={scenarioRun} />}
          {!isEmbedded && !isGraded && <ExportScenario />}
          {scenarioRun && !isGraded && (
            <ButtonRow>
              <Button
                icon={FastForward}
                className="-ml-2"
                title={t("scenario>direct>rehearseHint", { speed: fastForwardSpeed })}
                onClick={previewSession}
                data-testid="rehearse"
              >
                {t("scenario>direct>rehearse", { speed: fastForwardSpeed })}
              </Button>
            </ButtonRow>
          )}
        </div>
      )}
    </details>
  )
}

/** The active faults, which last until they expire or the user ends them. */
function ActiveFaults({ scenarioRun: { steps } }: { readonly scenarioRun: ScenarioRunView }) {
  const t = useText()
  const kinds = useScenarioStore(({ faults }) => faults)
  const canReveal = useCan("revealFaults")
  const open = steps.filter(
    ({ act, machines, recoveredAt }) =>
      recoveredAt === undefined && machines.length > 0 && kinds.some(({ kind }) => kind === act),
  )
  if (open.length === 0 && !canReveal) return null
  return (
    <div className="grid gap-1.5 text-small">
      <h4 className="font-medium text-muted">{t("scenario>direct>underWay")}</h4>
      <ul className="grid gap-1">
        {open.map(({ name, act, machines }) => (
          <li key={name} className="flex items-center justify-between gap-2">
            <span className="min-w-0 wrap-anywhere">
              {t(`scenario>fault>${act}` as MessageKey)} · {machines.join(", ")}
            </span>
            <Button disappears onClick={() => recover(name)} data-testid={`recover-${name}`}>
              {t("scenario>direct>end")}
            </Button>
          </li>
        ))}
      </ul>
      {canReveal && <p className="text-muted">{t("scenario>direct>secret")}</p>}
    </div>
  )
}

function openInBuilder(text: string): void {
  setScenarioToBuild(text)
  openSitePage("builder", "faults")
}

/** Exports the session as a scenario that others can run. */
function ExportScenario() {
  const t = useText()
  const [left, setLeft] = useState(0)
  const now = useWorld(({ booted }) => booted !== undefined)
  const write = async (deliver: (text: string) => void): Promise<void> => {
    const written = await exportScenario()
    if (!written) return
    setLeft(written.omitted)
    deliver(written.text)
  }
  return (
    <div className="grid gap-1 text-small">
      <ButtonRow>
        <Button
          icon={PenLine}
          className="-ml-2"
          disabled={!now}
          onClick={() => void write(openInBuilder)}
          data-testid="write-scenario"
        >
          {t("scenario>direct>write")}
        </Button>
        <Button
          icon={Download}
          className="-ml-2"
          disabled={!now}
          onClick={() => void write((text) => downloadText("what-happened.yaml", text, "application/yaml"))}
          data-testid="save-scenario"
        >
          {t("scenario>direct>save")}
        </Button>
      </ButtonRow>
      {left > 0 && <output className="text-muted">{t("scenario>direct>left", { count: left })}</output>}
    </div>
  )
}
