import { Copy, SquareTerminal } from "lucide-react"
import { useEffect, useState, type CSSProperties, type ReactNode } from "react"
import { isManifest } from "../../teaching/lessons/expressions.ts"
import { InlineEditor } from "../editor/inline-editor.tsx"
import { showShellOn } from "../engine/terminal-tabs.ts"
import { copyText } from "../platform/clipboard.ts"
import { usePage } from "../state/page.ts"
import type * as TypeIn from "../terminal/type-in.ts"
import { useText } from "../text.ts"
import { Button } from "../widgets/button.tsx"
import { splitArguments } from "./arguments.ts"

const hangColumnsMax = 16

interface Props {
  readonly language: string
  readonly text: string
  /** The text before its values were filled in. */
  readonly source?: string
  readonly host: string | undefined
  readonly file: string | undefined
  /** Whether the lines are inserted as one command, so that none runs before Enter. */
  readonly isScript?: boolean
  /** Whether a value in the text is not known, so that the command would not work. */
  readonly hasGaps?: boolean
}

/** The shell's parser is large, and a step without commands does not need it. */
const loadTerminal = (): Promise<typeof TypeIn> => import("../terminal/type-in.ts")

/** A manifest or named file is edited in place, a command is inserted into the terminal, and other code is copied. */
export function Code({
  language,
  text,
  source = text,
  host,
  file,
  isScript = false,
  hasGaps = false,
}: Props): ReactNode {
  const t = useText()
  // A review on the course home has no cluster.
  const hasCluster = usePage() === undefined
  const isCommand = language === "console"
  useEffect(() => void (isCommand && loadTerminal()), [isCommand])
  if (hasCluster && !isCommand && (file !== undefined || isManifest(language, text)))
    return <InlineEditor original={file === undefined ? text : `${text}\n`} source={source} file={file} />
  const insert = (): void => {
    showShellOn(host)
    void loadTerminal().then(({ typeInTerminal }) => typeInTerminal(text, isScript))
  }
  return (
    <div className="flex flex-wrap items-center justify-end rounded-lg border border-line bg-canvas p-1">
      <pre translate="no" className="min-w-0 grow px-2 py-1 leading-normal whitespace-pre-wrap">
        <WrappedLines text={text} />
      </pre>
      {hasCluster && isCommand ? (
        <Button
          icon={SquareTerminal}
          className="font-medium text-accent!"
          disabled={hasGaps}
          onClick={insert}
          data-testid="insert"
        >
          {host ? t("lesson>typeOn", { host }) : t("lesson>type")}
        </Button>
      ) : (
        <CopyButton text={text} />
      )}
    </div>
  )
}

function CopyButton({ text }: Pick<Props, "text">): ReactNode {
  const t = useText()
  const [state, setState] = useState<"copy" | "copied" | "uncopied">("copy")
  const copy = (): void =>
    void copyText(text).then(
      () => setState("copied"),
      () => setState("uncopied"),
    )
  return (
    <Button icon={Copy} onClick={copy}>
      {t(`lesson>${state}`)}
    </Button>
  )
}

function hangOf(line: string): CSSProperties {
  const columns = Math.min(Math.max(0, line.search(/\S/)) + 2, hangColumnsMax)
  return { paddingLeft: `${columns}ch`, textIndent: `-${columns}ch` }
}

/**
 * Lines that wrap between arguments, and inside one only if it is wider than the column. The continuation of a line is
 * indented, so that it does not look like another command.
 */
const WrappedLines = ({ text }: Pick<Props, "text">): ReactNode =>
  text.split(/(?<=\n)/).map((line, i) => (
    <span key={i} className="block" style={hangOf(line)}>
      {splitArguments(line).map((part, j) =>
        j % 2 === 0 ? (
          part
        ) : (
          <span key={j} className="inline-block max-w-full indent-0 wrap-anywhere">
            {part}
          </span>
        ),
      )}
    </span>
  ))
