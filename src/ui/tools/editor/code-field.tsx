import { memo, useRef, type ClipboardEventHandler, type KeyboardEventHandler, type ReactNode, type Ref } from "react"
import { useSettings } from "../../view-state/settings.ts"
import { errorTintClass, isAmong, tintClass, useScrollToLine } from "./field-lines.ts"
import { highlight, type Token } from "./highlight.ts"
import { leadingError, type Mark } from "./marks.ts"
import { groupBy } from "../../../core/base/group.ts"

const tokenClasses: Readonly<Record<Token["type"], string>> = {
  key: "text-accent",
  text: "",
  number: "font-medium",
  word: "font-medium italic",
  mark: "text-muted",
  comment: "text-muted italic",
}

/** Longer texts are not highlighted, because rendering them would be too slow. */
const colouredCharactersMax = 60_000
const rowPixels = 18

interface Props {
  readonly ref: Ref<HTMLTextAreaElement>
  readonly text: string
  readonly marks: readonly Mark[]
  /** The first and last of some lines to tint and to scroll into view. */
  readonly lines?: readonly [first: number, last: number] | undefined
  readonly label: string
  /** Its shortcuts, for screen readers. */
  readonly keys?: string
  readonly placeholder: string
  /** The ID of the list of problems. */
  readonly describedBy: string
  /** Whether long lines wrap and the field is as high as its text, so that nothing scrolls. */
  readonly fits?: boolean
  /** In pixels. A longer text scrolls. */
  readonly maxHeight?: number | undefined
  readonly onPaste?: ClipboardEventHandler<HTMLTextAreaElement>
  readonly onKeyDown?: KeyboardEventHandler<HTMLTextAreaElement> | undefined
  readonly onChange: (text: string) => void
}

/** A textarea for YAML, with highlighting and problem markers. Tab moves focus as usual. */
export function CodeField({
  ref,
  text,
  marks,
  lines,
  label,
  keys,
  placeholder,
  describedBy,
  fits = false,
  maxHeight,
  onPaste,
  onKeyDown,
  onChange,
}: Props): ReactNode {
  const pane = useRef<HTMLDivElement>(null)
  useScrollToLine(pane, lines?.[0])
  // A screen reader takes each part of a wrapped line for a line, and speaks a description again when it changes.
  const isSpoken = useSettings(({ screenReader }) => screenReader)
  const wraps = fits && !isSpoken
  // Wrapping at spaces would move a long key to the margin, and so misstate its indentation.
  const wrapping = wraps ? "whitespace-pre-wrap break-all" : "whitespace-pre"
  return (
    <div
      className="h-full overflow-auto bg-canvas font-mono text-small leading-[18px] [font-variant-ligatures:none]"
      ref={pane}
      style={{ maxHeight }}
      data-testid="plain-editor"
    >
      <div className={`min-h-full min-w-full pl-10 ${wraps ? "" : "grid w-max"}`}>
        <div className="relative py-2 pr-2">
          <div
            aria-hidden="true"
            translate="no"
            className={`pointer-events-none relative [counter-reset:line] ${wrapping}`}
          >
            {text.length <= colouredCharactersMax ? <Lines text={text} marks={marks} lines={lines} /> : `${text}\n`}
          </div>
          <textarea
            ref={ref}
            value={text}
            aria-label={keys === undefined ? label : `${label}. ${keys}`}
            aria-describedby={isSpoken ? undefined : describedBy}
            placeholder={text === "" ? placeholder : undefined}
            spellCheck={false}
            autoCapitalize="off"
            autoCorrect="off"
            wrap={wraps ? "soft" : "off"}
            data-code-field
            data-testid="editor-field"
            className={`absolute inset-0 size-full resize-none overflow-hidden bg-transparent py-2 pr-2 text-transparent caret-text outline-none [font-variant-ligatures:none] placeholder:text-muted ${wrapping}`}
            onPaste={onPaste}
            onKeyDown={onKeyDown}
            onChange={(event) => onChange(event.currentTarget.value)}
          />
        </div>
      </div>
    </div>
  )
}

const Lines = memo(function Lines({ text, marks, lines }: Pick<Props, "text" | "marks" | "lines">) {
  const marksByLine = groupBy(marks, ({ line }) => String(line))
  const lineAtFault = leadingError(marks)?.line
  return highlight(text).map((pieces, row) => (
    <code
      key={row}
      data-code-line
      className={`relative block min-h-[18px] [counter-increment:line] before:absolute before:right-full before:pr-3 before:whitespace-pre before:text-muted before:content-[counter(line)] ${row + 1 === lineAtFault ? errorTintClass : isAmong(row + 1, lines) ? tintClass : ""}`}
    >
      {marksByLine.get(String(row + 1))?.map((mark) => (
        <Underline key={`${mark.column} ${mark.message}`} mark={mark} />
      ))}
      {pieces.map(({ type, text: piece }, i) => (
        <span key={i} className={tokenClasses[type]}>
          {piece}
        </span>
      ))}
    </code>
  ))
})

const markColours: Readonly<Record<Mark["severity"], string>> = {
  error: "text-failed",
  warning: "text-not-ready",
  info: "text-accent",
}

/** The icon for a severity: a cross for an error, a triangle for a warning and a ring for a note. */
export function SeverityIcon({ severity }: { readonly severity: Mark["severity"] }) {
  return (
    <svg
      width="12"
      height="12"
      viewBox="0 0 12 12"
      aria-hidden="true"
      className={`shrink-0 ${markColours[severity]}`}
      data-severity={severity}
    >
      {severity === "error" && (
        <path
          d="M6 0a6 6 0 1 1 0 12A6 6 0 0 1 6 0zM3.6 3.6l4.8 4.8M8.4 3.6 3.6 8.4"
          fill="currentColor"
          stroke="var(--canvas)"
          strokeWidth="1.4"
          strokeLinecap="round"
        />
      )}
      {severity === "warning" && <path d="M6 .8 11.6 11H.4z" fill="currentColor" />}
      {severity === "info" && <circle cx="6" cy="6" r="4.4" fill="none" stroke="currentColor" strokeWidth="1.8" />}
    </svg>
  )
}

/** Underlines the text range of a problem. It is positioned in `ch` units, since the font is monospaced. */
function Underline({ mark: { column, endColumn, severity } }: { readonly mark: Mark }) {
  return (
    <span
      aria-hidden="true"
      className={`pointer-events-none absolute border-b-2 border-dotted ${markColours[severity]}`}
      data-severity={severity}
      style={{
        top: 0,
        height: rowPixels - 1,
        left: `${column - 1}ch`,
        maxWidth: `calc(100% - ${column - 1}ch)`,
        width: `${endColumn - column}ch`,
      }}
    />
  )
}

export function placeCursor(field: HTMLTextAreaElement, line: number, column: number): void {
  const offset = field.value.split("\n", line - 1).reduce((sum, each) => sum + each.length + 1, column - 1)
  field.setSelectionRange(offset, offset)
}

/** Scrolls a line into view. With a column, it also moves the cursor there. */
export function showLine(field: HTMLTextAreaElement | null, line: number, column: number | undefined): void {
  if (field && column !== undefined) {
    field.focus({ preventScroll: true })
    placeCursor(field, line, column)
  }
  const pane = field?.closest("[data-testid=plain-editor]")
  const top = line * rowPixels
  if (pane && (top - rowPixels < pane.scrollTop || top + rowPixels > pane.scrollTop + pane.clientHeight))
    pane.scrollTo({ top: top - pane.clientHeight / 2 })
}
