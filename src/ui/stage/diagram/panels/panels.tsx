import { Ban, Check } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { Cell, Panel, PanelContent } from "../../../../teaching/lessons/panels/contract.ts"
import { useText } from "../../../widgets/text.ts"
import { usePanelContents } from "./use-contents.ts"
import { Term } from "../status.tsx"

/** A lesson's panels, one below the other. */
export function Panels({ panels }: { readonly panels: readonly Panel[] }): ReactNode {
  const contents = usePanelContents(panels)
  return panels.map((panel) => {
    const content = contents.get(panel)
    return (
      <section
        key={panel.title}
        className="stage-panel"
        aria-busy={!content}
        data-spoken-changes
        data-testid="panel-of-lesson"
      >
        <h3 className="font-semibold">{panel.title}</h3>
        {content && <Content panel={panel} content={content} />}
      </section>
    )
  })
}

function Content({ panel, content }: { readonly panel: Panel; readonly content: PanelContent }): ReactNode {
  const t = useText()
  const [first] = useState(content)
  if (content.type === "error") return <p className="wrap-anywhere text-muted">{content.message}</p>
  const { type, rows, omitted } = content
  if (rows.length === 0) return <p className="text-muted">{panel.empty ?? t("views>panel>empty")}</p>
  // A row's key is its content, so a changed row is mounted again, and lights up.
  const texts = rows.map((row) => row.join("\t"))
  const keys = texts.map((text, i) => `${text} ${texts.slice(0, i).filter((each) => each === text).length}`)
  return (
    <table data-type={type} translate={panel.tries ? undefined : "no"}>
      {omitted > 0 && <caption className="caption-bottom text-muted">{t("views>more", { count: omitted })}</caption>}
      {panel.columns && (
        <thead translate="yes">
          <tr>
            {panel.columns.map((column) => (
              <th key={column}>{column}</th>
            ))}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map((cells, i) => (
          <Row key={keys[i]} cells={cells} isChange={content !== first} />
        ))}
      </tbody>
    </table>
  )
}

function Row({ cells, isChange }: { readonly cells: readonly Cell[]; readonly isChange: boolean }): ReactNode {
  const [isNew] = useState(isChange)
  return (
    <tr className={isNew ? "changed-row" : undefined}>
      {cells.map((cell, i) => (
        <td key={i}>{typeof cell === "boolean" ? <Answer isYes={cell} /> : <Term>{cell}</Term>}</td>
      ))}
    </tr>
  )
}

/** Neither green nor red: in a lesson on security, "no" is the good answer. */
function Answer({ isYes }: { readonly isYes: boolean }): ReactNode {
  const t = useText()
  const Icon = isYes ? Check : Ban
  return (
    <span className={`flex items-center gap-1 whitespace-nowrap ${isYes ? "font-semibold text-accent" : "text-muted"}`}>
      <Icon size={14} aria-hidden="true" />
      {t(isYes ? "views>panel>yes" : "views>panel>no")}
    </span>
  )
}
