import { useEffect, useState, type KeyboardEvent } from "react"
import type { SequenceMessage } from "../../../../worker/protocol/diagram.ts"
import { lineText } from "../../../../messages/format.ts"
import { useText } from "../../../widgets/text.ts"
import { timeText } from "../../../cluster/engine/time-text.ts"
import { Empty } from "../empty.tsx"
import { useScene } from "../scene.ts"
import { focus, focusCard, setTabStop } from "../../../view-state/diagram-focus.ts"
import { useDiagramView, showSequenceOf } from "../../../view-state/diagram-view.ts"
import { MessageRow, messageId } from "./message-row.tsx"
import { participantName, participantsOf } from "./participants.ts"

const columnWidthMin = 84
const arrowSteps: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1 }

/** The messages that one action caused, as a sequence diagram. */
export function SequenceView() {
  const t = useText()
  const sequence = useScene(({ diagram }) => diagram.sequence)
  const chosen = useDiagramView(({ action }) => action)
  const [showsAll, setShowsAll] = useState(false)
  if (!sequence) return null
  const action = sequence.actions.find(({ number }) => number === sequence.action)
  if (!action) return <Empty text={t("views>sequence>empty")} />
  const essentials = sequence.messages.filter(({ essential }) => essential)
  const messages = showsAll || essentials.length === 0 ? sequence.messages : essentials
  return (
    <div className="flex size-full flex-col">
      <div className="flex shrink-0 items-center gap-3 px-3 pt-1.5 text-small">
        <select
          aria-label={t("views>sequence>action")}
          value={chosen === action.number ? chosen : ""}
          className="max-w-xl min-w-0 flex-1 truncate rounded-card border border-line bg-canvas px-1.5 py-1"
          onChange={(event) => showSequenceOf(Number(event.currentTarget.value) || undefined)}
        >
          <option value="">
            {chosen === action.number
              ? t("views>sequence>latest")
              : `${t("views>sequence>latest")}: ${lineText(action.line)}`}
          </option>
          {sequence.actions.toReversed().map(({ number, at, line }) => (
            <option key={number} value={number}>
              {timeText(at)} {lineText(line)}
            </option>
          ))}
        </select>
        <label className="ml-auto flex shrink-0 items-center gap-1.5 text-muted">
          <input type="checkbox" checked={showsAll} onChange={(event) => setShowsAll(event.currentTarget.checked)} />
          {t("views>sequence>all", { count: sequence.messages.length })}
        </label>
      </div>
      <div className="min-h-0 flex-1">
        {messages.length === 0 ? (
          <p className="p-6 text-center text-muted">
            {t("views>sequence>none")} {t("views>sequence>later")}
          </p>
        ) : (
          <Lifelines messages={messages} start={action.at} truncated={sequence.truncated} />
        )}
      </div>
    </div>
  )
}

function Lifelines({
  messages,
  start,
  truncated,
}: {
  readonly messages: readonly SequenceMessage[]
  readonly start: number
  readonly truncated: boolean
}) {
  const t = useText()
  const participants = participantsOf(messages)
  const current = useScene(({ now }) => messages.findLast(({ sentAt }) => sentAt <= now)?.id)
  const ids = messages.map(({ id }) => messageId(id))
  useEffect(() => {
    if (!ids.includes(focus.getState().tabStop)) setTabStop(ids[0] ?? "")
  })
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = arrowSteps[event.key]
    if (step === undefined || event.ctrlKey || event.metaKey || event.altKey) return
    const { tabStop } = focus.getState()
    focusCard(ids[ids.indexOf(tabStop) + step] ?? tabStop)
    document.activeElement?.scrollIntoView({ block: "nearest" })
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div role="presentation" className="size-full overflow-auto [scrollbar-width:thin]" onKeyDown={onKeyDown}>
      <div
        data-export
        className="px-2 pb-2 normal-nums"
        style={{ minWidth: (participants.length + 1) * columnWidthMin }}
      >
        <div aria-hidden="true" className="sticky top-0 z-10 flex bg-canvas pt-1.5 pl-22">
          {participants.map((id) => (
            <div key={id} className="@container flex w-0 flex-1 px-0.5">
              <div className="diagram-card flex w-full flex-col justify-center bg-surface px-0! py-1! text-center">
                <strong className="text-body font-semibold @max-[90px]:text-small">{participantName(t, id)}</strong>
                <span translate="no" className="truncate text-small text-muted">
                  {id.split("/")[0]}
                </span>
              </div>
            </div>
          ))}
        </div>
        <div className="relative">
          <div className="absolute inset-0 left-22 flex justify-around">
            {participants.map((id) => (
              <span key={id} className="w-px bg-line" />
            ))}
          </div>
          <ol className="py-1" data-testid="sequence">
            {messages.map((message, i) => (
              <MessageRow
                key={message.id}
                {...message}
                wait={message.sentAt - (messages[i - 1]?.sentAt ?? start)}
                fromColumn={participants.indexOf(message.from)}
                toColumn={participants.indexOf(message.to)}
                columns={participants.length}
                isCurrent={message.id === current}
              />
            ))}
          </ol>
        </div>
        {truncated && <p className="p-2 text-center text-small text-muted">{t("views>sequence>truncated")}</p>}
      </div>
      <p className="px-2 pb-2 text-center text-small text-muted">{t("views>sequence>later")}</p>
    </div>
  )
}
