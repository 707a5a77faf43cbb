import { useWorld } from "../../cluster/engine/world.ts"
import { lineText } from "../../../messages/format.ts"
import { useText } from "../../widgets/text.ts"
import { clockText, spanText } from "../../platform/time.ts"
import { MarkIcon } from "./mark-icon.tsx"
import { categoryOf, type MarkGroup } from "../../tools/actions/timeline-marks.ts"
import { timeAt, type TrackScale } from "../../tools/actions/timeline-scale.ts"

/** The timeline's markers within this distance of the pointer are listed in the tooltip. */
const nearPixels = 9
const listedMax = 4

interface Props {
  /** The pointer's position, from 0 to 1. */
  readonly at: number | undefined
  readonly scale: TrackScale
  readonly places: readonly MarkGroup[]
  readonly pixels: number
}

/** The tooltip with the time under the pointer and the events near it. */
export function TrackTip({ at, scale, places, pixels }: Props) {
  const t = useText()
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const end = useWorld((state) => (at === undefined ? undefined : state.end))
  const now = useWorld((state) => (at === undefined ? undefined : state.now))
  if (at === undefined || end === undefined || now === undefined) return null
  const near = places.filter((place) => Math.abs(place.at - at) * pixels <= nearPixels).flatMap(({ lines }) => lines)
  const time = timeAt(at, scale, end)
  const listed = near.slice(0, listedMax)
  return (
    <div
      aria-hidden="true"
      className="floating pointer-events-none absolute bottom-[calc(100%+6px)] z-40 grid w-max max-w-[min(380px,92vw)] gap-1 px-2.5 py-1.5"
      style={{ left: `${at * 100}%`, translate: `${-at * 100}% 0` }}
      data-testid="track-tip"
    >
      <div className="flex items-baseline gap-2 font-mono text-small">
        <span className="font-medium">{clockText(epoch, time)}</span>
        {time >= end ? <span className="font-sans text-tiny text-muted">{t("time>present")}</span> : null}
      </div>
      {listed.map((line) => (
        <div key={line.id} className="flex min-w-0 items-start gap-1.5 text-small">
          <MarkIcon sort={categoryOf(line)} className="mt-[2.5px]" />
          <span className="line-clamp-2">{lineText(line)}</span>
        </div>
      ))}
      {near.length > listed.length && (
        <div className="pl-[17px] text-tiny text-muted">{t("time>more", { count: near.length - listed.length })}</div>
      )}
      {time < end && near.length === 0 && (
        <div className="text-tiny text-muted">{t("time>ago", { ago: spanText(t, end - time) })}</div>
      )}
    </div>
  )
}
