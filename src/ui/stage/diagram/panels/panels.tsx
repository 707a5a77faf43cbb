import { useMemo, useRef, useState, type ReactNode } from "react"
import type { Panel, PanelContent } from "../../../../teaching/lessons/panels/contract.ts"
import { reportPictureNeed } from "../../../view-state/pane-needs.ts"
import { lazyComponent } from "../../../widgets/lazy.tsx"
import { useText } from "../../../widgets/text.ts"
import { useScrollingNeed } from "../use-scrolling-need.ts"
import { Rows } from "./rows.tsx"
import { useStopsSeen } from "./use-stops-seen.ts"
import { usePanelContents } from "./use-contents.ts"

const LivePath = lazyComponent(async () => (await import("../../../tools/why/live-path.tsx")).LivePath)
const TriedTracks = lazyComponent(async () => (await import("./tried-tracks.tsx")).TriedTracks)

/** The diagram's part `api-request`. Its sentence is its heading. */
const apiRequest: Panel = { title: "", path: "api" }
const refusedRequest: Panel = { ...apiRequest, onlyStopped: true }
const onlyApiRequest: readonly Panel[] = [apiRequest]

interface Props {
  readonly panels: readonly Panel[]
  /** Whether the path of an API request is among them: always, or once one is refused. */
  readonly request: "any" | "refused" | "none"
  /** Whether they have the whole stage, because the view draws nothing. */
  readonly isAlone: boolean
}

/** What stands beside a view: the path of an API request, once there is one, and a lesson's panels below it. */
export function Panels({ panels, request, isAlone }: Props): ReactNode {
  const t = useText()
  const all = useMemo(
    () => (request === "none" ? panels : [request === "any" ? apiRequest : refusedRequest, ...panels]),
    [panels, request],
  )
  const contents = usePanelContents(all)
  const isDue = useStopsSeen(contents)
  const shown = all.filter((panel) => isShown(panel, contents.get(panel)) && isDue(panel))
  const scroller = useRef<HTMLElement>(null)
  useScrollingNeed(scroller, reportPictureNeed, shown.map(({ title }) => `[${title}]`).join())
  if (shown.length === 0) return null
  const hasPath = shown.some((panel) => ["path", "tracks"].includes(contents.get(panel)?.type ?? ""))
  return (
    <section
      ref={scroller}
      className="stage-panels"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must take the focus
      tabIndex={0}
      aria-label={t("views>panel>title")}
      data-paths={hasPath || undefined}
      data-alone={isAlone || undefined}
    >
      {shown.map((panel) => (
        <OnePanel key={panel.title} panel={panel} content={contents.get(panel)} />
      ))}
    </section>
  )
}

/** The path of an API request by itself. */
export function ApiRequest(): ReactNode {
  const content = usePanelContents(onlyApiRequest).get(apiRequest)
  return isShown(apiRequest, content) && <OnePanel panel={apiRequest} content={content} />
}

const isPath = ({ path, gates }: Panel): boolean => (path ?? gates) !== undefined

function isShown(panel: Panel, content: PanelContent | undefined): boolean {
  if (panel.title === "") return content?.type === "path"
  return !isPath(panel) || (content !== undefined && content.type !== "hidden")
}

function OnePanel({
  panel,
  content,
}: {
  readonly panel: Panel
  readonly content: PanelContent | undefined
}): ReactNode {
  const t = useText()
  const isOfLesson = panel.title !== ""
  return (
    <section
      className="stage-panel"
      aria-busy={!content}
      // A path speaks its own sentence.
      data-spoken-changes={!isPath(panel) || undefined}
      data-testid={isOfLesson ? "panel-of-lesson" : "api-request"}
    >
      <h3 className={isOfLesson ? "font-semibold" : "sr-only"}>
        {isOfLesson ? panel.title : t("views>request>title")}
      </h3>
      {content && <Content panel={panel} content={content} />}
    </section>
  )
}

function Content({ panel, content }: { readonly panel: Panel; readonly content: PanelContent }): ReactNode {
  const t = useText()
  const [first] = useState(content)
  const isChange = content !== first
  switch (content.type) {
    case "hidden":
      return null
    case "error":
      return <p className="wrap-anywhere text-muted">{content.message}</p>
    case "path":
      return <LivePath path={content.path} />
    case "tracks":
      return (
        <>
          <TriedTracks tracks={content.tracks} />
          {content.rows.length > 0 && <Rows {...{ panel, isChange }} type="table" rows={content.rows} omitted={0} />}
        </>
      )
    default:
      if (content.rows.length === 0) return <p className="text-muted">{panel.empty ?? t("views>panel>empty")}</p>
      return <Rows {...{ panel, isChange }} {...content} />
  }
}
