import { Clapperboard, Download, FastForward, PenLine } from "lucide-react"
import { useEffect, useState } from "react"
import type { PlayView } from "../../protocol/scenario.ts"
import { useWorld } from "../engine/world.ts"
import { isEmbedded } from "../state/is-embedded.ts"
import { downloadText } from "../keep/download.ts"
import type { Message } from "../../messages/say.ts"
import { Act, Acts } from "../lesson/card.tsx"
import { useText } from "../text.ts"
import { FaultForm } from "./fault-form.tsx"
import { playbook, usePlaybook } from "./playbook.ts"
import { decidingSpeed, direct, edit, recover, rehearse, writeDown } from "./stage-manager.ts"

/** The instructor tools: injecting faults manually, and exporting the session as a scenario. */
export function Instructor({ play }: { readonly play: PlayView | undefined }) {
  const t = useText()
  const directs = usePlaybook((state) => state.directs)
  const faults = usePlaybook((state) => state.faults)
  useEffect(() => {
    if (directs && faults.length === 0) void direct()
  }, [directs, faults])
  return (
    <details
      open={directs}
      className="group rounded-lg border border-line"
      onToggle={({ currentTarget }) => playbook.setState({ directs: currentTarget.open })}
      data-testid="instructor"
    >
      <summary className="flex cursor-pointer items-center gap-1.5 rounded-lg px-3 py-2 text-small font-semibold text-muted hover:text-text">
        <Clapperboard size={14} aria-hidden="true" />
        {t("scenario>direct>title")}
      </summary>
      {directs && (
        <div className="grid gap-4 px-3 pb-3">
          {faults.length > 0 && <FaultForm faults={faults} />}
          {play && <UnderWay play={play} />}
          {!isEmbedded && <Writing />}
          {play && (
            <Acts>
              <Act
                className="-ml-2"
                title={t("scenario>direct>rehearseHint", { speed: decidingSpeed })}
                onClick={() => void rehearse()}
                data-testid="rehearse"
              >
                <FastForward size={13} aria-hidden="true" />
                {t("scenario>direct>rehearse", { speed: decidingSpeed })}
              </Act>
            </Acts>
          )}
        </div>
      )}
    </details>
  )
}

/** The active faults, which last until they expire or the user ends them. */
function UnderWay({ play: { cues, hides } }: { readonly play: PlayView }) {
  const t = useText()
  const kinds = usePlaybook(({ faults }) => faults)
  const open = cues.filter(
    ({ act, machines, recoveredAt }) =>
      recoveredAt === undefined && machines.length > 0 && kinds.some(({ kind }) => kind === act),
  )
  if (open.length === 0 && !hides) return null
  return (
    <div className="grid gap-1.5 text-small">
      <h4 className="font-medium text-muted">{t("scenario>direct>underWay")}</h4>
      <ul className="grid gap-1">
        {open.map(({ name, act, machines }) => (
          <li key={name} className="flex items-center justify-between gap-2">
            <span className="min-w-0 wrap-anywhere">
              {t(`scenario>fault>${act}` as Message)} · {machines.join(", ")}
            </span>
            <Act goes onClick={() => recover(name)} data-testid={`recover-${name}`}>
              {t("scenario>direct>end")}
            </Act>
          </li>
        ))}
      </ul>
      {hides && <p className="text-muted">{t("scenario>direct>secret")}</p>}
    </div>
  )
}

/** Exports the session as a scenario that others can run. */
function Writing() {
  const t = useText()
  const [left, setLeft] = useState(0)
  const now = useWorld(({ booted }) => booted !== undefined)
  const write = async (handOn: (text: string) => void): Promise<void> => {
    const written = await writeDown()
    if (!written) return
    setLeft(written.left)
    handOn(written.text)
  }
  return (
    <div className="grid gap-1 text-small">
      <Acts>
        <Act className="-ml-2" disabled={!now} onClick={() => void write(edit)} data-testid="write-scenario">
          <PenLine size={13} aria-hidden="true" />
          {t("scenario>direct>write")}
        </Act>
        <Act
          className="-ml-2"
          disabled={!now}
          onClick={() => void write((text) => downloadText("what-happened.yaml", text, "application/yaml"))}
          data-testid="save-scenario"
        >
          <Download size={13} aria-hidden="true" />
          {t("scenario>direct>save")}
        </Act>
      </Acts>
      {left > 0 && <output className="text-muted">{t("scenario>direct>left", { count: left })}</output>}
    </div>
  )
}
