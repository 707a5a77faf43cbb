// Pairs the students whom the gradebook does not match with its rows, and remembers that for the course.
import { useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { Gradebook, ListedStudent } from "../../../worker/grading/sheets/gradebook/formats.ts"
import { keysOf, type Match, type Pairing } from "../../../worker/grading/sheets/gradebook/match.ts"
import {
  describeRow,
  freeRows,
  likelyRows,
  readPairings,
  withoutPairing,
  withPairing,
} from "../../../worker/grading/sheets/gradebook/pairings.ts"
import { storage } from "../../platform/storage.ts"
import { Button } from "../../widgets/button.tsx"
import { control, ReportPart, text } from "./gradebook-parts.tsx"

const storageKey = "gradebook-pairings"
const stored = (): readonly Pairing[] => readPairings(storage.getJson(storageKey)) ?? []

const store = createStore(() => ({ pairings: stored(), isStored: true }))
storage.onOtherTab(storageKey, () => store.setState({ pairings: stored() }))

const save = (pairings: readonly Pairing[]): void =>
  store.setState({ pairings, isStored: storage.setItem(storageKey, JSON.stringify(pairings)) })

export const usePairings = (): readonly Pairing[] => useStore(store, ({ pairings }) => pairings)

interface Props {
  readonly gradebook: Gradebook
  readonly matches: readonly Match[]
}

/** Each list of rows is as long as the class, and nobody matches in the gradebook of another class. */
const choosersMax = 20

/** The students who got no row, each with the rows that are free. */
export function Unmatched({ gradebook, matches }: Props): ReactNode {
  const open = matches.filter(({ listed }) => !listed)
  const parts = {
    onlyInSheet: open.filter(({ candidates }) => candidates.length === 0),
    ambiguous: open.filter(({ candidates }) => candidates.length > 0),
  }
  return (["onlyInSheet", "ambiguous"] as const).map((part) => (
    <ReportPart key={part} title={text(`report>${part}`)} count={parts[part].length} about={text("pairing>about")}>
      {parts[part].map((match, i) => (
        <li key={`${match.key}/${match.graded.files[0]}`}>
          <span translate="no">{match.key}</span>
          {match.by === "pairing" && part === "onlyInSheet" && (
            <p className="text-muted">{text("pairing>missingRow")}</p>
          )}
          {i < choosersMax && <RowChooser gradebook={gradebook} matches={matches} match={match} />}
        </li>
      ))}
    </ReportPart>
  ))
}

function RowChooser({ gradebook, matches, match }: Props & { readonly match: Match }): ReactNode {
  // A row of an earlier export is not among the free ones, so choosing another file clears the choice.
  const [choice, setChoice] = useState<{ readonly listed: ListedStudent | undefined; readonly error?: string }>()
  const free = freeRows(matches, gradebook)
  const likely = likelyRows(match, free)
  const groups = { likely, others: free.filter((listed) => !likely.includes(listed)) }
  const chosen = free.find((listed) => listed === choice?.listed)
  const student = match.key
  const pair = (listed: ListedStudent): void => {
    const sheet = matches.map(({ graded }) => graded)
    const next = withPairing(store.getState().pairings, student, listed, gradebook, sheet)
    if (next.ok) save(next.value)
    else setChoice({ listed, error: next.error })
  }
  if (free.length === 0) return <p className="text-muted">{text("pairing>noRow")}</p>
  return (
    <div className="my-1 flex flex-wrap items-center gap-1.5">
      <select
        aria-label={text("pairing>rowOf", { student })}
        className={`${control} w-64 max-w-full`}
        value={chosen?.row ?? ""}
        onChange={({ currentTarget }) =>
          setChoice({ listed: free.find(({ row }) => `${row}` === currentTarget.value) })
        }
      >
        <option value="">{text("undecided")}</option>
        {(["likely", "others"] as const)
          .filter((group) => groups[group].length > 0)
          .map((group) => (
            <optgroup key={group} label={text(`pairing>${group}`)}>
              {groups[group].map((listed) => (
                <option key={listed.row} value={listed.row} translate="no">
                  {describeRow({ name: listed.name, row: keysOf(listed, gradebook)[0] ?? listed.name })}
                </option>
              ))}
            </optgroup>
          ))}
      </select>
      <Button
        variant="secondary"
        disappears
        disabled={!chosen}
        aria-label={text("pairing>pairOf", { student })}
        onClick={() => chosen && pair(chosen)}
      >
        {text("pairing>pair")}
      </Button>
      {chosen && choice?.error !== undefined && (
        <p role="alert" className="w-full text-failed">
          {text("pairing>refused", { error: choice.error })}
        </p>
      )}
    </div>
  )
}

/** All of the course's pairings, also those of students who are not on this sheet. */
export function Paired(): ReactNode {
  const { pairings, isStored } = useStore(store)
  return (
    <>
      {!isStored && (
        <p role="alert" className="text-failed">
          {text("pairing>notStored")}
        </p>
      )}
      <ReportPart title={text("pairing>paired")} count={pairings.length}>
        {pairings.map((pairing) => (
          <li key={pairing.student}>
            <span translate="no">{`${pairing.student}: ${describeRow(pairing)} `}</span>
            <Button
              variant="secondary"
              className="my-0.5 ml-1"
              disappears
              aria-label={text("pairing>undoOf", { student: pairing.student })}
              onClick={() => save(withoutPairing(pairings, pairing.student))}
            >
              {text("pairing>undo")}
            </Button>
          </li>
        ))}
      </ReportPart>
    </>
  )
}
