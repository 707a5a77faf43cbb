import { memo, useEffect, useRef, type ReactNode } from "react"
import { useStore } from "zustand"
import { translateMessage } from "../../../../messages/format.ts"
import { speechText as t } from "../../../widgets/speech-text.ts"
import type { Session } from "../session.ts"
import { CommandLine } from "./command-line.tsx"
import type { Exchange } from "./exchanges.ts"
import { blocksOf, type Table } from "./tables.ts"
import { useDialogue } from "./use-dialogue.ts"

/** A screen reader slows down on a very long page. */
const exchangesMax = 50

/** The terminal in screen reader mode: a document with a heading for each command, above a native field. */
export function TranscriptView({ session }: { readonly session: Session }): ReactNode {
  const { exchanges, prompt } = useDialogue(session)
  const mode = useStore(session.status, (state) => state.mode)
  const output = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (exchanges.length > 0 && !output.current?.contains(document.activeElement))
      output.current?.scrollTo(0, output.current.scrollHeight)
  }, [exchanges])
  const hidden = exchanges.length - exchangesMax
  const place = session.host ?? translateMessage("terminal>laptop")
  return (
    <>
      <div
        ref={output}
        className="relative min-h-0 flex-1 overflow-auto px-3 py-1 font-mono text-small"
        translate="no"
        data-testid="transcript"
      >
        {hidden > 0 && <p className="text-muted">{t("terminal>earlier", { count: hidden })}</p>}
        {exchanges.slice(-exchangesMax).map((exchange) => (
          <ExchangeView key={exchange.id} {...exchange} isLatest={exchange === exchanges.at(-1)} />
        ))}
      </div>
      <CommandLine
        session={session}
        label={mode.type !== "ready" && prompt !== "" ? prompt : t("terminal>line", { place })}
      />
    </>
  )
}

const ExchangeView = memo(function ExchangeView({
  command,
  output,
  isLatest,
}: Exchange & { readonly isLatest: boolean }): ReactNode {
  return (
    <>
      <h3
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- Shift+Tab leads from the field to its latest output
        tabIndex={isLatest ? 0 : -1}
        className="mt-1.5 font-semibold whitespace-pre-wrap wrap-anywhere"
      >
        {command || t("terminal>output")}
      </h3>
      {blocksOf(output).map((block, i) =>
        typeof block === "string" ? (
          <pre key={i} className="whitespace-pre-wrap wrap-anywhere">
            {block}
          </pre>
        ) : (
          <TableView key={i} {...block} />
        ),
      )}
    </>
  )
})

const TableView = ({ header, rows }: Table): ReactNode => (
  <table className="text-left [&_:is(th,td)]:pr-4 [&_:is(th,td)]:align-top [&_th]:font-normal">
    <thead>
      <tr>
        {header.map((name, column) => (
          <th key={column} scope="col">
            {name}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {rows.map(([first, ...rest], row) => (
        <tr key={row}>
          <th scope="row">{first}</th>
          {rest.map((cell, column) => (
            <td key={column}>{cell}</td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
)
