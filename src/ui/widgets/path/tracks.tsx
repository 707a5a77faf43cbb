import type { CSSProperties, ReactNode } from "react"
import { gateText, wordsText } from "../../../messages/path-text.ts"
import {
  gatesBySubject,
  type Gate,
  type GateName,
  type PathSubject,
  type Track,
} from "../../../worker/protocol/path.ts"
import { columnShares, columnWidths, sumOf } from "./columns.ts"
import { drawingText as t } from "./text.ts"

interface Props {
  readonly subject: PathSubject
  readonly tracks: readonly Track[]
  /** The one whose evidence is shown. It may be among other tracks. */
  readonly track: Track
  readonly gate: Gate | undefined
  /** Whether that track stands out. */
  readonly isMarked: boolean
  readonly onChoose: ((track: Track, gate: Gate) => void) | undefined
}

/** Tracks that meet the same gates, under one row of their names. Where that does not fit, each is a vertical list. */
export function Tracks({ subject, tracks, track: current, gate: shown, isMarked, onChoose }: Props): ReactNode {
  const names: readonly GateName[] =
    subject === "lesson" ? current.gates.map(({ name }) => name) : gatesBySubject[subject]
  const columns = names.filter((name) => tracks.some(({ gates }) => gates.some((gate) => gate.name === name)))
  const widths = columnWidths(columns, tracks)
  const shares = columnShares(columns, tracks, widths)
  // A column is two halves, so that a line can end in its middle.
  const halves = widths.map((width, i) => `repeat(2, minmax(${width / 2}px, ${shares[i]}fr))`).join(" ")
  const middleOf = ({ name }: Gate): number => 2 * columns.indexOf(name) + 2
  return (
    <div className="path-tracks" style={{ "--columns": halves, "--width-min": `${sumOf(widths)}px` } as CSSProperties}>
      <div className="path-list">
        <div className="path-names" aria-hidden="true">
          {columns.map((name) => (
            <span key={name} data-shown={(tracks.includes(current) && name === shown?.name) || undefined}>
              {gateText({ name })}
            </span>
          ))}
        </div>
        {tracks.map((track, i) => (
          <div
            key={`${track.id} ${tracks.slice(0, i).filter(({ id }) => id === track.id).length}`}
            className="path-track"
            data-marked={(isMarked && track === current) || undefined}
            data-testid="path-track"
          >
            <span
              className="path-label"
              aria-hidden="true"
              translate={typeof track.label === "string" ? "no" : undefined}
            >
              {wordsText(track.label)}
            </span>
            <ol aria-label={wordsText(track.label)}>
              {track.gates.map((gate, index) => {
                const previous = track.gates[index - 1]
                const style = {
                  "--index": index,
                  "--from": previous ? middleOf(previous) : 1,
                  "--middle": middleOf(gate),
                } as CSSProperties
                const isShown = gate === shown
                return (
                  <li
                    key={gate.name}
                    style={style}
                    data-gate={gate.name}
                    data-state={gate.state}
                    data-doubtful={(gate.state === "stopped" && gate.isSuspect) || undefined}
                    data-shown={isShown || undefined}
                  >
                    {onChoose && gate.state !== "unreached" ? (
                      <button
                        type="button"
                        className="path-gate"
                        aria-pressed={isShown}
                        onClick={() => onChoose(track, gate)}
                      >
                        <GateMark gate={gate} />
                      </button>
                    ) : (
                      <span className="path-gate">
                        <GateMark gate={gate} />
                      </span>
                    )}
                  </li>
                )
              })}
            </ol>
          </div>
        ))}
      </div>
    </div>
  )
}

/** A long name, such as DefaultTolerationSeconds, may wrap before its last word. */
const withBreaks = (words: string): ReactNode =>
  words.split(/(?<=[A-Za-z]{15})(?=[A-Z][a-z]+\b)/).flatMap((part, i) => (i === 0 ? part : [<wbr key={i} />, part]))

function GateMark({ gate }: { readonly gate: Gate }): ReactNode {
  const { state, word, isSuspect } = gate
  return (
    <>
      <span className="path-mark" data-suspect={isSuspect} aria-hidden="true" />
      <span className="path-name" aria-hidden="true">
        {gateText(gate)}
      </span>
      <span className="path-spoken">{`${gateText(gate)}: ${t(`state>${state}`)}${word ? "," : ""} `}</span>
      {word && (
        <span className="path-word" title={wordsText(word)}>
          {withBreaks(wordsText(word))}
        </span>
      )}
    </>
  )
}
