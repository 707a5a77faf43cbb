import { useLayoutEffect, useRef, type ReactNode } from "react"
import { groupBy } from "../../../core/base/group.ts"
import { translateMessage as t } from "../../../messages/format.ts"
import {
  versionIndexOf,
  type FigureRow,
  type FigureSpan,
  type LanesRow,
  type PlotLine,
  type PlotRow,
} from "../../../worker/protocol/figure.ts"
import type { MarkType } from "../../../worker/protocol/history.ts"
import { MarkGlyph } from "./mark-glyph.tsx"
import { StateBar } from "./state-bar.tsx"
import { amountText } from "./amounts.ts"
import { spanLabel } from "./lanes-row.tsx"
import { isOfPods, type RowProps } from "./row-plan.ts"
import { rowTitle, stateText } from "./row-text.ts"

/** A text, and its symbol around the origin. */
export type KeyEntry = readonly [text: string, symbol: ReactNode]

/** A state that is shorter than this in all is hardly seen, and needs no entry. */
const visiblePixelsMin = 8
const namesMax = 3
export const swatch = { x: -5, y: -5, width: 10, height: 10 }
const lineSymbol = (style: string | number): ReactNode => <path d="M-7 0h14" data-line={style} />
export const outcomeSymbol = (outcome: string): ReactNode => <path d="M-2-5h4v10h-4z" data-outcome={outcome} />
export const outageSymbol = <path d="M-6 5l6-10m0 10l6-10" className="stroke-failed" />

interface Props extends RowProps<FigureRow> {
  readonly top: number
  readonly firstName: string
  readonly onHeight: (key: string, height: number) => void
}

/** A row's title, and a key to whatever has no label in the drawing. It wraps, and reports its height. */
export function RowHeading({ top, firstName, onHeight, ...props }: Props): ReactNode {
  const { row, first, place } = props
  const ref = useRef<HTMLParagraphElement>(null)
  useLayoutEffect(() => onHeight(place.sample.key, ref.current?.clientHeight ?? 0))
  const hasFirstLine = first && (first.type === "plot" || place.lanes === 0)
  const entries = [...keyOf(props), ...(hasFirstLine ? [[firstName, lineSymbol("first")] as const] : [])]
  return (
    <p
      ref={ref}
      aria-hidden="true"
      className="run-heading"
      data-pods={isOfPods(place.sample) || undefined}
      style={{ top }}
    >
      <strong>{rowTitle(row ?? place.sample)}</strong>
      <Key entries={entries} />
    </p>
  )
}

export const Key = ({ entries }: { readonly entries: readonly KeyEntry[] }): ReactNode =>
  entries.map(([text, symbol], i) => (
    <span key={i} className="run-key">
      <svg width={14} height={14} viewBox="-7 -7 14 14">
        {symbol}
      </svg>
      {text}
    </span>
  ))

function keyOf({ row, place, scale }: RowProps<FigureRow>): readonly KeyEntry[] {
  switch (row?.type) {
    case undefined:
      return []
    case "requests":
      return (["succeeded", "failed", "retried"] as const)
        .filter((outcome) => row[outcome])
        .map((outcome) => [t(`runChart>${outcome}`), outcomeSymbol(outcome)])
    case "plot":
      return plotKey(row)
    case "bins":
      if (row.nodes.every(({ system, capacity }) => system < capacity / 100)) return []
      return [[t("runChart>system"), <StateBar key="" {...swatch} look="terminating" />]]
    case "lanes":
      return row.of === "interval"
        ? []
        : [
            ...markKey(row.lanes),
            ...stateKey(unnamedStates({ row, place, scale }), row.of.startsWith("pod")),
            ...patternKey(row, place.lanes),
          ]
  }
}

const thresholdText = ({ label, points: [point, next] }: PlotLine, unit: string): string =>
  point && !next ? `${label}: ${amountText(point[1], unit)}` : label

const plotKey = ({ label, lines, threshold, unit }: PlotRow): readonly KeyEntry[] => [
  ...lines
    .map((line, i): KeyEntry => [line.label, lineSymbol(i)])
    .filter(([text]) => lines.length > 1 || text !== label),
  ...(threshold ? [[thresholdText(threshold, unit), lineSymbol("threshold")] as const] : []),
]

/** A span of each state that is visible, and is written in none of its spans. */
function unnamedStates(props: Omit<RowProps<LanesRow>, "first">): readonly FigureSpan[] {
  const { row, scale } = props
  const spans = (row?.lanes ?? []).flatMap((lane) =>
    lane.spans.map((span) => ({
      span,
      width: scale.x(span.until) - scale.x(span.from),
      isNamed: spanLabel(span, lane, props)?.text === stateText(span),
    })),
  )
  return [...groupBy(spans, ({ span }) => `${stateText(span)} ${versionIndexOf(span)}`).values()]
    .filter((own) => !own.some(({ isNamed }) => isNamed))
    .filter((own) => own.some(({ width }) => width >= visiblePixelsMin) || !row?.of.startsWith("pod"))
    .flatMap(([first]) => first?.span ?? [])
}

/** States that look alike share an entry. */
export function stateKey(spans: readonly FigureSpan[], arePods: boolean): readonly KeyEntry[] {
  const isStopped = ({ look, state }: FigureSpan): boolean =>
    arePods && look === "terminating" && !state.startsWith("Terminating")
  const nameOf = (span: FigureSpan): string => (isStopped(span) ? t("history>legend>stopped") : stateText(span))
  return [...groupBy(spans, (span) => `${span.look} ${versionIndexOf(span)} ${isStopped(span)}`).values()].map(
    (own) => [
      [...new Set(own.map(nameOf))].slice(0, namesMax).join(", "),
      own[0] && (
        <StateBar
          {...swatch}
          look={own[0].look}
          version={versionIndexOf(own[0])}
          {...(arePods && { state: own[0].state })}
        />
      ),
    ],
  )
}

export const markSymbol = (type: MarkType): ReactNode => (
  <g transform={type === "sigterm" ? "translate(0 7)" : "scale(.85)"}>
    <MarkGlyph type={type} />
  </g>
)

function markKey(lanes: LanesRow["lanes"]): readonly KeyEntry[] {
  const types = new Set(lanes.flatMap(({ marks = [] }) => marks.map(({ type }) => type)))
  return [...types].map((type) => [t(`history>mark>${type}`), markSymbol(type)])
}

function patternKey({ lanes, periods = [] }: LanesRow, laneCount: number): readonly KeyEntry[] {
  const entries: KeyEntry[] = []
  if (laneCount > 0 && lanes.some(({ outages }) => outages)) entries.push([t("runChart>outage"), outageSymbol])
  if (laneCount > 1 && lanes.some(({ failedAt }) => failedAt))
    entries.push([t("history>legend>failed"), <path key="" d="M-1 0h2v4h-2z" data-outcome="failed" />])
  if (periods.length > 0) entries.push([t("runChart>period"), <path key="" d="M0-6v12" className="run-period" />])
  return entries
}
