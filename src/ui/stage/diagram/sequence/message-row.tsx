import { memo } from "react"
import type { SequenceMessage } from "../../../../worker/protocol/diagram.ts"
import { rewindTo } from "../../../tools/actions/scrub.ts"
import { useText } from "../../../widgets/text.ts"
import { preciseTimeText } from "../../../cluster/engine/time-text.ts"
import { spanText } from "../../../platform/time.ts"
import { seconds } from "../../../../core/base/time.ts"
import { useFocus, setTabStop } from "../../../view-state/diagram-focus.ts"
import { participantName } from "./participants.ts"

interface Props extends SequenceMessage {
  /** The time since the message before it, or since the action. */
  readonly wait: number
  readonly fromColumn: number
  readonly toColumn: number
  readonly columns: number
  /** Whether it is the last message sent by the time that the page shows. */
  readonly isCurrent: boolean
}

const notableWait = seconds(5)

const styles = {
  request: { colour: "text-text", dashes: undefined },
  response: { colour: "text-muted", dashes: "2 3" },
  watch: { colour: "text-accent", dashes: "6 3" },
}

export const messageId = (id: number): string => `message:${id}`

/** One labelled arrow. A click goes to the time when it was sent. */
export const MessageRow = memo(function MessageRow({
  id,
  from,
  to,
  sentAt,
  label,
  type,
  wait,
  fromColumn,
  toColumn,
  columns,
  isCurrent,
}: Props) {
  const t = useText()
  const card = messageId(id)
  const isTabStop = useFocus((state) => state.tabStop === card)
  const percent = (column: number): string => `${(100 * (column + 0.5)) / columns}%`
  const text = label || t(`views>sequence>${type}`)
  const time = preciseTimeText(sentAt, 3)
  const [sender, receiver] = [from, to].map((end) => `${participantName(t, end)} (${end.split("/")[0]})`)
  const { colour, dashes } = styles[type]
  return (
    <li>
      {wait >= notableWait && (
        <p className="relative mt-2 border-y border-dashed border-line-strong bg-surface px-2 py-0.5 text-small font-medium">
          {t("views>sequence>wait", { time: spanText(t, wait) })}
        </p>
      )}
      <button
        type="button"
        data-card={card}
        tabIndex={isTabStop ? 0 : -1}
        aria-current={isCurrent ? "time" : undefined}

        title={t("views>sequence>go")}
        className={`relative flex h-8 w-full scroll-mt-14 rounded outline-offset-[-2px] hover:bg-text/5 ${isCurrent ? "bg-accent/10" : ""}`}
        onFocus={() => setTabStop(card)}
        onClick={() => rewindTo(sentAt)}
      >
        <span className="w-22 shrink-0 self-end pr-2 text-right text-small text-muted tabular-nums">{time}</span>
        <span className="sr-only">{t("views>sequence>message", { sender, receiver })}</span>
        <span className={`relative flex-1 ${Number.parseInt(label, 10) >= 400 ? "text-problem" : colour}`}>
          <svg aria-hidden="true" className="absolute inset-0 size-full" fill="currentColor">
            <line
              x1={percent(fromColumn)}
              x2={percent(toColumn)}
              y1="25"
              y2="25"
              stroke="currentColor"
              strokeWidth="1.25"
              strokeDasharray={dashes}
            />
            <circle cx={percent(fromColumn)} cy="25" r="2.5" />
            <svg x={percent(toColumn)} y="25" overflow="visible">
              <path d={toColumn > fromColumn ? "M0 0l-8-4v8z" : "M0 0l8-4v8z"} />
            </svg>
          </svg>
          {/* The label starts at the arrow, or as far to the left of it as it needs to fit. */}
          <span className="absolute inset-x-0 top-1 flex">
            <span style={{ width: percent(Math.min(fromColumn, toColumn)) }} />
            <span translate="no" className="max-w-full shrink-0 truncate pl-2.5 text-body">
              {text}
            </span>
          </span>
        </span>
      </button>
    </li>
  )
})
