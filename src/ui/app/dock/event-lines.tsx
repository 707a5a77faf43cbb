import { ArrowDown } from "lucide-react"
import { selectionIdOf } from "../../cluster/engine/selection-id.ts"
import { memo, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import { inHistory, linesMax, linesUpToNow, world } from "../../cluster/engine/world.ts"
import { lineText, formatLine } from "../../../messages/format.ts"
import { useText } from "../../widgets/text.ts"
import { setSelection, useSettings, hideNamespaces } from "../../view-state/settings.ts"
import { preciseTimeText, timeText } from "../../cluster/engine/time-text.ts"
import { askLine } from "../../tools/actions/ask-why.ts"
import { WhyButton } from "../../tools/why/why-button.tsx"
import { ToneMark } from "../../widgets/tone-mark.tsx"
import { isShown } from "./event-filter.ts"

/** The event log, oldest first. It follows the newest line until the user scrolls away. */
export function EventLines() {
  const t = useText()
  const all = useThrottledLines()
  const hidden = useSettings((state) => state.hiddenNamespaces)
  const lines = useMemo(() => all.filter((line) => isShown(line, hidden)), [all, hidden])
  const box = useRef<HTMLElement>(null)
  const [following, setFollowing] = useState(true)

  useLayoutEffect(() => {
    if (following && box.current) box.current.scrollTop = box.current.scrollHeight
  }, [lines, following])

  // Resizing the list also fires scroll events, which must not count as the user scrolling.
  const size = useRef({ width: 0, height: 0 })
  const empty = all.length === 0
  useEffect(() => {
    const element = box.current
    if (!element) return undefined
    const observer = new ResizeObserver(() => {
      size.current = { width: element.clientWidth, height: element.clientHeight }
      if (following) element.scrollTop = element.scrollHeight
    })
    observer.observe(element)
    return () => observer.disconnect()
  }, [following, empty])

  const onScroll = (): void => {
    const element = box.current
    if (element && element.clientHeight === size.current.height && element.clientWidth === size.current.width)
      setFollowing(element.scrollHeight - element.scrollTop - element.clientHeight < 24)
  }
  if (empty) return <p className="p-3 text-muted">{t("dock>empty")}</p>
  return (
    <div className="relative h-full">
      <section
        ref={box}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
        tabIndex={0}
        aria-label={t("dock>log")}
        className="h-full overflow-y-auto py-1 outline-offset-[-2px]"
        onScroll={onScroll}
        data-testid="lines"
      >
        {all.length === linesMax && <p className="px-3 py-0.5 text-small text-muted">{t("dock>older")}</p>}
        <ol>
          {lines.map((line) => (
            <EventLine key={line.id} line={line} />
          ))}
        </ol>
        {lines.length < all.length && (
          <p className="px-3 py-0.5 text-small text-muted compact:px-2">
            {t("dock>filtered", { namespaces: hidden.join(", ") })}{" "}
            <button
              type="button"
              className="text-accent underline underline-offset-2"
              onClick={() => hideNamespaces([])}
            >
              {t("dock>showAll")}
            </button>
          </p>
        )}
      </section>
      {!following && (
        <button
          type="button"
          className="floating absolute right-4 bottom-2 flex items-center gap-1 px-2 py-1 text-small hover:bg-hover"
          onClick={() => setFollowing(true)}
        >
          <ArrowDown size={13} aria-hidden="true" />
          {t("dock>newest")}
        </button>
      )}
    </div>
  )
}

/**
 * The shortest interval between updates of the list. Faster updates would be unreadable, and laying out the list costs
 * as much as a whole frame.
 */
const throttleMillis = 250

function useThrottledLines(): readonly EventLogLine[] {
  const [lines, setLines] = useState(() => linesUpToNow(world.getState()))
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    let takenAt = -Infinity
    const take = (): void => {
      timer = undefined
      takenAt = performance.now()
      setLines((shown) => sameLines(shown, linesUpToNow(world.getState())))
    }
    take()
    const unsubscribe = world.subscribe((state, before) => {
      if (
        (state.lines !== before.lines || (state.now !== before.now && (inHistory(state) || inHistory(before)))) &&
        timer === undefined
      )
        timer = setTimeout(take, Math.max(0, takenAt + throttleMillis - performance.now()))
    })
    return () => {
      clearTimeout(timer)
      unsubscribe()
    }
  }, [])
  return lines
}

/** Returns the array already shown if the lines are unchanged, to avoid a render. */
const sameLines = (shown: readonly EventLogLine[], lines: readonly EventLogLine[]): readonly EventLogLine[] =>
  shown.length === lines.length && shown[0] === lines[0] && shown.at(-1) === lines.at(-1) ? shown : lines

const EventLine = memo(function EventLine({ line }: { readonly line: EventLogLine }) {
  const t = useText()
  const { who, what } = formatLine(line)
  return (
    <li
      className={`group flex gap-2.5 px-3 py-[3px] compact:px-2 ${line.interesting ? "" : "text-muted"}`}
      data-say={line.say}
      data-subject={line.subject}
    >
      <span className="min-w-[74px] shrink-0 font-mono text-tiny leading-[18px] text-muted compact:min-w-[58px]">
        {timeText(line.at)}
        <span className="compact:hidden">{preciseTimeText(line.at, 3).slice(timeText(line.at).length)}</span>
      </span>
      <ToneMark tone={line.tone} />
      <button
        type="button"
        tabIndex={-1}
        className="min-w-0 text-left break-words hover:underline"
        onClick={() => chooseSubject(line.subject)}
      >
        {who !== "" && <strong className="font-semibold">{line.tone === "learner" ? `${who} ` : `${who}: `}</strong>}
        {what}
      </button>
      {line.event !== 0 && (
        <WhyButton
          quiet
          of={t("why>ask>event", { line: lineText(line) })}
          onAsk={() => askLine(line)}
          className="ml-auto opacity-0 group-hover:opacity-100 focus:opacity-100 [@media(hover:none)]:opacity-100"
        />
      )}
    </li>
  )
})

/** Selects the diagram element that a line is about, if there is one. */
function chooseSubject(subject: string): void {
  const part = selectionIdOf(subject)
  if (part !== undefined) setSelection(part)
}
