import { Star, X } from "lucide-react"
import { useEffect, useId, useRef, useState, type KeyboardEvent, type ReactNode } from "react"
import { flushSync } from "react-dom"
import type { QueryCompletions, TypedQuery } from "../../../../worker/protocol/metrics.ts"
import { useDiagramView, setTypedQuery } from "../../../view-state/diagram-view.ts"
import { Button } from "../../../widgets/button.tsx"
import { IconButton } from "../../../widgets/icon-button.tsx"
import { chooseDisplay } from "../direction.ts"
import { removeQuery, saveQueries, useSavedQueries } from "../../../view-state/saved-queries.ts"
import { t } from "./text.ts"

interface Props {
  readonly query: string
  readonly completions: QueryCompletions | undefined
}

const closeCompletions = (): void => setTypedQuery(undefined)
const noOption = -1

/** Outlasts the box, so that a look at another tab loses no text. */
let keptDraft = { query: "", text: "" }

/** The text of the box. It returns to the query whenever that changes. */
function useDraft(query: string): readonly [string, (text: string) => void] {
  const [draft, setDraft] = useState(keptDraft)
  if (draft.query !== query) setDraft({ query, text: query })
  useEffect(() => void (keptDraft = draft), [draft])
  return [draft.text, (text) => setDraft({ query, text })]
}

/** Narrows a list to what was typed since it was requested. */
function stillFitting({ text, from, options }: QueryCompletions, typed: TypedQuery): QueryCompletions["options"] {
  if (typed.text === text) return options
  const isSameWord = typed.cursor >= from && typed.text.startsWith(text.slice(0, from))
  return isSameWord ? options.filter(({ label }) => label.includes(typed.text.slice(from, typed.cursor))) : []
}

/** The PromQL input. Enter runs the query, and Tab accepts a completion. */
export function QueryBox({ query, completions }: Props): ReactNode {
  const listId = useId()
  const input = useRef<HTMLTextAreaElement>(null)
  const [text, setText] = useDraft(query)
  const [active, setActive] = useState(noOption)
  const typed = useDiagramView(({ typedQuery }) => typedQuery)
  const isSaved = useSavedQueries().includes(query)
  const options = typed && completions ? stillFitting(completions, typed) : []
  useEffect(() => closeCompletions, [])

  const edit = (next: TypedQuery): void => {
    setText(next.text)
    setActive(noOption)
    setTypedQuery(next)
  }
  const run = (next: string): void => {
    closeCompletions()
    setText(next)
    chooseDisplay({ query: next.trim() })
  }
  const accept = (index: number): void => {
    const insert = options[index]?.insert
    if (insert === undefined || !completions) return
    // The list can be a few key presses behind, in which case the word has grown by as much as the text.
    const end = completions.to + text.length - completions.text.length
    const start = text.slice(0, completions.from) + insert
    flushSync(() => setText(start + text.slice(end)))
    closeCompletions()
    input.current?.setSelectionRange(start.length, start.length)
  }
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const { key, shiftKey, ctrlKey } = event
    if (shiftKey || event.nativeEvent.isComposing) return
    if (key === "Enter" && !options[active]) run(text)
    else if (key === " " && ctrlKey) edit({ text, cursor: event.currentTarget.selectionStart })
    else if (options.length === 0) return
    else if (key === "Enter" || key === "Tab") accept(Math.max(0, active))
    else if (key === "ArrowDown") setActive((active + 1) % options.length)
    else if (key === "ArrowUp") setActive((active > 0 ? active : options.length) - 1)
    else if (key === "Escape") closeCompletions()
    else return /^(Arrow|Home|End)/.test(key) ? closeCompletions() : undefined
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div className="relative flex shrink-0 items-start gap-1">
      <textarea
        ref={input}
        value={text}
        rows={1}
        translate="no"
        spellCheck={false}
        autoCapitalize="off"
        aria-label={t("query>label")}
        aria-autocomplete="list"
        aria-controls={options.length > 0 ? listId : undefined}
        aria-activedescendant={options[active] && `${listId}-${active}`}
        placeholder={t("query>placeholder")}
        className="field-sizing-content max-h-20 min-w-0 flex-1 resize-none rounded-card border border-line-strong bg-canvas px-2 py-1 font-mono not-supports-[field-sizing:content]:h-12"
        data-testid="query"
        onChange={({ target }) => edit({ text: target.value, cursor: target.selectionStart })}
        onKeyDown={onKeyDown}
        onClick={closeCompletions}
        onBlur={closeCompletions}
      />
      <Button variant="secondary" onClick={() => run(text)}>
        {t("query>run")}
      </Button>
      {query !== "" && (
        <>
          <IconButton
            icon={Star}
            label={t(isSaved ? "query>remove" : "query>save")}
            className={isSaved ? "[&_svg]:fill-current" : ""}
            onClick={() => (isSaved ? removeQuery(query) : saveQueries([query]))}
          />
          <IconButton icon={X} label={t("query>clear")} onClick={() => run("")} />
        </>
      )}
      {options.length > 0 && <Completions id={listId} options={options} active={active} onAccept={accept} />}
    </div>
  )
}

interface CompletionsProps extends Pick<QueryCompletions, "options"> {
  readonly id: string
  readonly active: number
  readonly onAccept: (index: number) => void
}

function reveal(option: HTMLElement | null): void {
  option?.scrollIntoView({ block: "nearest" })
}

function Completions({ id, options, active, onAccept }: CompletionsProps): ReactNode {
  return (
    <div
      id={id}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a datalist cannot complete a part of the text
      role="listbox"
      tabIndex={-1}
      aria-label={t("query>completions")}
      className="floating absolute top-full left-0 z-10 mt-1 max-h-44 w-[min(100%,44rem)] overflow-y-auto p-1"
      // The input keeps the focus.
      onMouseDown={(event) => event.preventDefault()}
    >
      {options.map(({ label, detail }, index) => (
        <button
          key={label}
          ref={index === active ? reveal : undefined}
          id={`${id}-${index}`}
          type="button"
          // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a datalist cannot complete a part of the text
          role="option"
          tabIndex={-1}
          aria-selected={index === active}
          className="flex w-full gap-3 rounded px-1.5 py-1 text-left text-small hover:bg-hover aria-selected:bg-hover"
          onClick={() => onAccept(index)}
        >
          <code translate="no">{label}</code>
          <span className="truncate text-muted">{detail}</span>
        </button>
      ))}
    </div>
  )
}
