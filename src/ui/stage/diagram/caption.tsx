import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import { formatLine } from "../../../messages/format.ts"
import { useSettings } from "../../view-state/settings.ts"
import { timeText } from "../../cluster/engine/time-text.ts"
import { useCaption, useEarlierAction } from "./captions.ts"
import { editorAction } from "./editor-action.ts"
import { Hint } from "./hint.tsx"
import { useShowsHint } from "./use-shows-hint.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { useDiagramView } from "../../view-state/diagram-view.ts"
import { isGuided, sheetOf } from "../../view-state/panes.ts"

/**
 * The latest notable event, below the action that preceded it. Otherwise a hint while the cluster is empty, or how to
 * read the view. A low pane leaves the space to the view.
 */
export function Caption() {
  const t = useText()
  const hasPair = useWorld(({ diagram: { history } }) => history?.type === "kept" && history.pair !== undefined)
  const hasLegend = !useSettings(isGuided)
  const view = useDiagramView((state) => state.view)
  const line = useCaption()
  const action = useEarlierAction()
  const showsHint = useShowsHint()
  return (
    <div
      data-caption
      className={`flex shrink-0 items-center justify-center border-t border-line px-3 compact:hidden ${showsHint ? "py-1" : "h-8 in-data-presenting:h-10 [@container_diagram_(height<420px)]:hidden"}`}
    >
      {showsHint ? (
        <Hint className="" />
      ) : line ? (
        <div data-lines className="min-w-0 text-small leading-[15px]">
          {action && (
            <p data-testid="caption-action" className="truncate in-data-presenting:hidden">
              <CaptionText line={action} />
            </p>
          )}
          <p
            key={line.id}
            data-testid="caption"
            className="appear line-clamp-1 in-data-presenting:line-clamp-2 in-data-presenting:text-[15px] in-data-presenting:leading-[18px]"
          >
            <CaptionText line={line} />
          </p>
        </div>
      ) : (
        hasLegend && (
          <p className="truncate text-small text-muted">
            {t(view === "history" && hasPair ? "runFigure>legend" : `views>legend>${view}`)}
          </p>
        )
      )}
    </div>
  )
}

/** The caption as a strip, for small screens. The Events tab makes it unnecessary. */
export function CaptionStrip({ hasHint = true }: { readonly hasHint?: boolean }) {
  const line = useCaption()
  const showsHint = useShowsHint() && hasHint
  const isLogOpen = useSettings((state) => sheetOf(state) === "events")
  if (showsHint) return <Hint className="w-full border-t border-line bg-surface py-1 pr-1 pl-2" />
  if (!line || isLogOpen) return null
  return (
    <p
      key={line.id}
      data-testid="caption-strip"
      className="appear shrink-0 border-t border-line bg-surface px-2 py-1 text-small"
    >
      <span className="line-clamp-1 max-[560px]:line-clamp-2 max-[560px]:min-h-[2lh]">
        <CaptionText line={line} />
      </span>
    </p>
  )
}

/** The runtime's own error fills several lines. The card states the fault, and the inspector has that text. */
const withoutMessage = (line: EventLogLine): EventLogLine => ({ ...line, about: { ...line.about, message: "" } })

function CaptionText({ line }: { readonly line: EventLogLine }) {
  const t = useText()
  const action = line.say === "terminal/line" ? editorAction(t, String(line.about["line"])) : undefined
  const { who, what } = formatLine(line.say === "pod/waiting" ? withoutMessage(line) : line)
  if (line.say === "play/said") return String(line.about["text"])
  return (
    <>
      <span className="mr-2 text-muted">{timeText(line.at)}</span>
      {who !== "" && <strong className="font-semibold">{line.tone === "learner" ? `${who} ` : `${who}: `}</strong>}
      {action ?? what}
    </>
  )
}
