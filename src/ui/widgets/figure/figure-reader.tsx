import { memo, useId, useState, type KeyboardEvent, type ReactNode } from "react"
import { moveCursor, withinFigure, type Cursor, type CursorRow } from "./cursor.ts"
import type { FigureDescription } from "./description.ts"
import { figureText as t } from "./text.ts"

interface Props {
  readonly name: string
  readonly description: FigureDescription
  readonly rows: readonly CursorRow[]
  /** The first and the last time that the cursor can have. */
  readonly from: number
  readonly until: number
  /** The cursor's time until a key moves it. */
  readonly start: number
  /** What is spoken. */
  readonly textAt: (cursor: Cursor) => string
  /** What is drawn while the figure has the focus. */
  readonly drawAt: (cursor: Cursor) => ReactNode
  /** Does what a click there does. */
  readonly onEnter?: ((cursor: Cursor) => void) | undefined
  /** Says what Enter does. */
  readonly enterText?: string | undefined
  readonly onZoom?: ((cursor: Cursor) => void) | undefined
}

/**
 * Makes a drawing over time readable without sight or a mouse: sentences, a slider and a table. The slider covers the
 * nearest positioned ancestor, and lets the pointer through.
 */
export function FigureReader(props: Props): ReactNode {
  const { name, description, rows, from, until, start, textAt, drawAt, onEnter, enterText, onZoom } = props
  const id = useId()
  const [chosen, setChosen] = useState<Cursor>()
  const [isShown, setIsShown] = useState(false)
  // A screen reader speaks each change of the focused element's description, and a live graph's changes all the time.
  const [heldSentences, holdSentences] = useState<readonly string[]>()
  const cursor = withinFigure(rows, chosen ?? { row: "", at: start }, from, until)
  const show = (next: Cursor): void => {
    setChosen(next)
    setIsShown(true)
  }
  const actionOf = (key: string): (() => void) | undefined => {
    if (key === "Enter") return onEnter && (() => onEnter(cursor))
    if (key === "+") return onZoom && (() => onZoom(cursor))
    if (key === "Escape") return isShown ? () => setIsShown(false) : undefined
    const next = moveCursor(rows, cursor, key)
    return next && (() => show(next))
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const action = event.ctrlKey || event.metaKey || event.altKey ? undefined : actionOf(event.key)
    if (!action) return
    event.preventDefault()
    event.stopPropagation()
    action()
  }
  return (
    <div className="pointer-events-none absolute inset-0" data-no-export>
      <p id={`${id}-summary`} className="sr-only" data-testid="figure-summary">
        {(heldSentences ?? description.sentences).join(" ")}
      </p>
      <div
        // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a range input has neither rows nor uneven steps
        role="slider"
        tabIndex={0}
        aria-label={name}
        aria-describedby={`${id}-summary ${id}-keys`}
        aria-valuemin={from}
        aria-valuemax={until}
        aria-valuenow={cursor.at}
        aria-valuetext={textAt(cursor)}
        className="size-full rounded"
        onFocus={() => {
          holdSentences(description.sentences)
          show(cursor)
        }}
        onBlur={() => {
          holdSentences(undefined)
          setIsShown(false)
        }}
        onKeyDown={onKeyDown}
      />
      <span id={`${id}-keys`} hidden>
        {t("keys")} {onZoom && t("zoomKey")} {enterText}
      </span>
      <DataTable name={name} description={description} />
      {isShown && drawAt(cursor)}
    </div>
  )
}

const DataTable = memo(function DataTable({ name, description }: Pick<Props, "name" | "description">): ReactNode {
  return (
    // A table ignores the size that `sr-only` gives it.
    <div className="sr-only">
      <table>
        <caption>{t("table", { name })}</caption>
        <thead>
          <tr>
            {description.columns.map((column, i) => (
              <th key={i} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {description.rows.map(([heading, ...cells], row) => (
            <tr key={row}>
              <th scope="row">{heading}</th>
              {cells.map((cell, i) => (
                <td key={i}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
})
