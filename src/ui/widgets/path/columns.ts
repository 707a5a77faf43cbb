// The room that tracks need to run from left to right. With less, the style sheet turns them vertical.
import { gateText, wordsText } from "../../../messages/path-text.ts"
import type { Gate, GateName, Track } from "../../../worker/protocol/path.ts"
import { labelWidth } from "../run-chart/labels.ts"

const gap = 8
/**
 * A longer word under a gate that was passed is shortened if there is no room to spare. One track has room for
 * "kubernetes-admin", and several only for an IP address, since they are harder to compare once they turn vertical.
 */
const passedWordWidthMax = { alone: 108, compared: 88 }
/** The word of a stop is in a heavier weight. */
const boldFactor = 1.06

const isEnd = ({ state }: Gate): boolean => state === "stopped" || state === "waiting"
const wordWidth = ({ word }: Gate): number => (word ? labelWidth(wordsText(word)) : 0)
export const sumOf = (widths: readonly number[]): number => widths.reduce((sum, width) => sum + width, 0)

/** The least width of each gate's column, in pixels. A name may wrap between its words. */
export function columnWidths(columns: readonly GateName[], tracks: readonly Track[]): readonly number[] {
  const gates = tracks.flatMap((track) => track.gates)
  const wordWidthMax = passedWordWidthMax[tracks.length > 1 ? "compared" : "alone"]
  const widths = columns.map((name) => {
    const nameWords = gateText({ name }).split(" ").map(labelWidth)
    const passed = gates.filter((gate) => gate.name === name && !isEnd(gate))
    return Math.ceil(Math.max(...nameWords, ...passed.map((gate) => Math.min(wordWidth(gate), wordWidthMax)))) + gap
  })
  // The word of a stop also has the room under the gates after it, up to the next one that has a word.
  for (const track of tracks)
    for (const [i, gate] of track.gates.entries()) {
      if (!isEnd(gate)) continue
      const column = columns.indexOf(gate.name)
      const next = track.gates.slice(i + 1).find(({ word }) => word)
      const room = sumOf(widths.slice(column, next && columns.indexOf(next.name)))
      widths[column] = (widths[column] ?? 0) + Math.max(0, Math.ceil(wordWidth(gate) * boldFactor) - room)
    }
  return widths
}

/** Each column's share of the room that is left over. One with a shortened word gets more. */
export const columnShares = (
  columns: readonly GateName[],
  tracks: readonly Track[],
  widths: readonly number[],
): readonly number[] =>
  columns.map((name, column) => {
    const passed = tracks.flatMap(({ gates }) => gates.filter((gate) => gate.name === name && !isEnd(gate)))
    return passed.some((gate) => wordWidth(gate) + gap > (widths[column] ?? 0)) ? 1.7 : 1
  })
