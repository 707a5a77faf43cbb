import { Copy, PenLine, RotateCcw, SquareTerminal } from "lucide-react"
import { useState, type ReactNode } from "react"
import { unreachable } from "../../core/base/assert.ts"
import { views, type Block, type Inline } from "../../teaching/lessons/contract.ts"
import { filledIn, isManifest } from "../../teaching/lessons/expressions.ts"
import { openUrl } from "../controls/open-page.ts"
import { showView } from "../state/diagram-view.ts"
import { replaceDraft } from "../editor/draft.ts"
import { replaceFile } from "../editor/files/actions.ts"
import { reveal } from "../editor/reveal.ts"
import { showRequestPath } from "../controls/request-path.ts"
import { dockTabs, settings, showTab, type Tab } from "../state/settings.ts"
import { showShellOn } from "../engine/terminal-tabs.ts"
import { typeInTerminal } from "../terminal/type-in.ts"
import { useText } from "../text.ts"
import { splitArguments } from "./arguments.ts"
import { rewind } from "../controls/lesson-runner.ts"
import { copyText } from "../platform/clipboard.ts"
import { Term } from "../glossary/term.tsx"

/**
 * The value of each expression in a lesson's text, as evaluated in the learner's cluster. An expression without a value
 * is shown as a placeholder.
 */
export type Values = ReadonlyMap<string, string>

const unknown = "…"

/** Renders a lesson's text with the values of its expressions filled in. */
export function Blocks({ blocks, values }: { readonly blocks: readonly Block[]; readonly values: Values }) {
  return blocks.map((block, i) => <OneBlock key={i} block={block} values={values} />)
}

function OneBlock({ block, values }: { readonly block: Block; readonly values: Values }) {
  switch (block.type) {
    case "paragraph":
      return (
        <p>
          <Words words={block.words} values={values} />
        </p>
      )
    case "heading":
      return (
        <h3 className="text-[15px] font-semibold">
          <Words words={block.words} values={values} />
        </h3>
      )
    case "list": {
      const List = block.ordered ? "ol" : "ul"
      return (
        <List
          className={`grid grid-cols-1 gap-1 pl-4.5 ${block.ordered ? "list-decimal" : "list-disc"} marker:text-muted`}
        >
          {block.items.map((item, i) => (
            <li key={i} className="min-w-0">
              <Blocks blocks={item} values={values} />
            </li>
          ))}
        </List>
      )
    }
    case "quote":
      return (
        <blockquote className="grid grid-cols-1 gap-2 border-l-2 border-line pl-3 text-muted">
          <Blocks blocks={block.blocks} values={values} />
        </blockquote>
      )
    case "code":
      return <Code language={block.language} text={filledIn(block.text, values)} host={block.host} file={block.file} />
    case "table":
      return <Table rows={block.rows} values={values} />
    default:
      return unreachable(block)
  }
}

function Table({
  rows: [header = [], ...rows],
  values,
}: Pick<Extract<Block, { type: "table" }>, "rows"> & { readonly values: Values }) {
  const cell = "border-b border-line py-1 pr-3 text-left align-top last:pr-0"
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a wide table scrolls by keyboard
    <div className="overflow-x-auto" tabIndex={0}>
      <table className="w-full text-small">
        <thead>
          <tr>
            {header.map((words, i) => (
              <th key={i} scope="col" className={`${cell} font-semibold`}>
                <Words words={words} values={values} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <tr key={i}>
              {row.map((words, j) => (
                <td key={j} className={cell}>
                  <Words words={words} values={values} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

export const Words = ({ words, values }: { readonly words: readonly Inline[]; readonly values: Values }): ReactNode =>
  words.map((word, i) => <OneWord key={i} word={word} values={values} />)

function OneWord({ word, values }: { readonly word: Inline; readonly values: Values }) {
  if (typeof word === "string") return word
  if ("value" in word)
    return (
      <span className="font-medium text-accent tabular-nums">
        <Unbroken text={values.get(word.value) ?? unknown} />
      </span>
    )
  switch (word.type) {
    case "strong":
      return (
        <strong className="font-semibold">
          <Words words={word.words} values={values} />
        </strong>
      )
    case "emphasis":
      return (
        <em>
          <Words words={word.words} values={values} />
        </em>
      )
    case "code":
      return (
        <code className="rounded bg-hover px-1 py-px text-[0.92em]">
          <Unbroken text={filledIn(word.text, values)} />
        </code>
      )
    case "image":
      return <img src={word.source} alt={word.alt} className="max-w-full rounded-card" />
    case "link":
      if (word.to.startsWith("#"))
        return (
          <Rewind mark={word.to.slice(1)}>
            <Words words={word.words} values={values} />
          </Rewind>
        )
      if (word.to.startsWith("glossary:"))
        return (
          <Term name={word.to.slice("glossary:".length)}>
            <Words words={word.words} values={values} />
          </Term>
        )
      if (!word.to.startsWith("https:"))
        return (
          <PageLink to={word.to}>
            <Words words={word.words} values={values} />
          </PageLink>
        )
      return (
        <a href={word.to} target="_blank" rel="noreferrer" className="text-accent underline underline-offset-2">
          <Words words={word.words} values={values} />
        </a>
      )
    default:
      return unreachable(word)
  }
}

/** Text that wraps at spaces, but not at the hyphens in a name or flag. Only a word wider than the column is broken. */
const Unbroken = ({ text }: { readonly text: string }): ReactNode =>
  text.split(/(\s+)/).map((part, i) =>
    i % 2 === 1 ? (
      part
    ) : (
      <span key={i} className={part.length > 24 ? "inline-block max-w-full wrap-anywhere" : "whitespace-nowrap"}>
        {part}
      </span>
    ),
  )

/**
 * Renders commands, which wrap only between arguments; an argument wider than the column scrolls. The continuation of a
 * line is indented, so that it does not look like another command.
 */
const WrappedLines = ({ text }: { readonly text: string }): ReactNode =>
  text.split(/(?<=\n)/).map((line, i) => (
    <span key={i} className="block pl-[2ch] -indent-[2ch]">
      {splitArguments(line).map((part, j) =>
        j % 2 === 0 ? (
          part
        ) : (
          <span key={j} className="whitespace-pre">
            {part}
          </span>
        ),
      )}
    </span>
  ))

function PageLink({ to, children }: { readonly to: string; readonly children: ReactNode }) {
  const pane = views.find((each) => to === `view:${each}`)
  const open = (): void => {
    if (pane) showBeside(pane)
    else if (to.startsWith("browser:")) openUrl(to.slice("browser:".length))
    else if (to.startsWith("path:")) showRequestPath({ text: to.slice("path:".length) })
    else showView(to.slice("diagram:".length))
  }
  return (
    <button
      type="button"
      className="inline text-left font-medium text-accent underline decoration-1 underline-offset-2 hover:decoration-2"
      onClick={open}
    >
      {children}
    </button>
  )
}

/**
 * Shows a tab in its pane, either the side panel or the dock below the diagram, and closes the other pane so that the
 * diagram stays as large as possible.
 */
export function showBeside(tab: Tab): void {
  const isBelow = dockTabs.includes(tab)
  settings.setState({ panelOpen: !isBelow, dockOpen: isBelow })
  showTab(tab)
}

/** A link that rewinds the simulation to a point in time that the lesson has named (a mark). */
function Rewind({ mark, children }: { readonly mark: string; readonly children: ReactNode }) {
  const t = useText()
  return (
    <button
      type="button"
      title={t("lesson>rewind")}
      className="inline text-left font-medium text-accent underline decoration-1 underline-offset-2 hover:decoration-2"
      onClick={() => rewind(mark)}
      data-testid={`rewind-${mark}`}
    >
      <RotateCcw size={12} aria-hidden="true" className="mr-1 inline align-[-1px]" />
      {children}
    </button>
  )
}

const shortLinesMax = 6

/**
 * A code block with one button: a command is inserted into the terminal, a manifest or named file opens in the editor,
 * and anything else is copied to the clipboard.
 */
export function Code({
  language,
  text,
  host,
  file,
  isScript = false,
}: {
  readonly language: string
  readonly text: string
  readonly host: string | undefined
  readonly file: string | undefined
  /** Whether the lines are inserted as one command, so that none runs before Enter. */
  readonly isScript?: boolean
}) {
  const t = useText()
  const [copying, setCopying] = useState<"copy" | "copied" | "uncopied">("copy")
  const copy = async (): Promise<void> => copyText(text)
  const piece = {
    icon: Copy,
    label: t(`lesson>${copying}`),
    run: () =>
      void copy().then(
        () => setCopying("copied"),
        () => setCopying("uncopied"),
      ),
  }
  const manifest = { icon: PenLine, label: t("lesson>edit"), run: () => openInEditor(text, file) }
  const line = {
    icon: SquareTerminal,
    label: host ? t("lesson>typeOn", { host }) : t("lesson>type"),
    run: () => openInTerminal(text, host, isScript),
  }
  const wraps = language === "console" || !text.includes("\n")
  const use = language === "console" ? line : file !== undefined || isManifest(language, text) ? manifest : piece
  // Below long code, the button would be out of view.
  const isLong = text.split("\n").length > shortLinesMax
  const button = (
    <button
      type="button"
      className={`flex w-full items-center gap-1.5 border-line px-2.5 py-1 text-small text-muted hover:bg-hover hover:text-text ${isLong ? "border-b" : "border-t"}`}
      onClick={use.run}
    >
      <use.icon size={13} strokeWidth={1.75} aria-hidden="true" />
      {use.label}
    </button>
  )
  return (
    <div className="overflow-hidden rounded-card border border-line bg-canvas">
      {isLong && button}
      <pre
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
        tabIndex={0}
        className={`max-h-67 overflow-auto px-2.5 py-2 leading-[18px] outline-offset-[-2px] ${wraps ? "whitespace-pre-wrap" : ""}`}
      >
        {wraps ? <WrappedLines text={text} /> : text}
      </pre>
      {!isLong && button}
    </div>
  )
}

function openInTerminal(text: string, host: string | undefined, isScript: boolean): void {
  showBeside("terminal")
  showShellOn(host)
  typeInTerminal(text, isScript)
}

function openInEditor(text: string, file: string | undefined): void {
  if (file === undefined) replaceDraft(text)
  else replaceFile(file, `${text}\n`)
  showBeside("editor")
  // Focus the editor, except on a touch screen, where that would open the keyboard over the text.
  if (matchMedia("(pointer: fine)").matches) requestAnimationFrame(() => reveal(1, 1))
}
