import { List } from "lucide-react"
import type { ReactNode } from "react"
import { useStore } from "zustand"
import type { Path } from "../../../worker/protocol/path.ts"
import type { RequestPath } from "../../../worker/protocol/request-path.ts"
import { requestChoice, showHops, showRequestList } from "../../tools/actions/request-path.ts"
import { LivePath } from "../../tools/why/live-path.tsx"
import { drawingText } from "../../widgets/path/text.ts"
import { useText } from "../../widgets/text.ts"
import { HopsView } from "./hops-view.tsx"
import { Result } from "./result.tsx"
import { usePathFocus } from "./use-path-focus.ts"

interface Props {
  readonly request: RequestPath
  /** Absent while causes are hidden. */
  readonly gates: Path | undefined
}

/** One request: the gates that it has met, or one click deeper, its hops. */
export function RequestView({ request, gates }: Props): ReactNode {
  const t = useText()
  const hasHops = request.hops.length > 0
  const showsHops = useStore(requestChoice, (state) => state.showsHops) || !gates
  const heading = (
    <>
      <button type="button" className="diagram-button" onClick={showRequestList}>
        <List size={14} aria-hidden="true" />
        {t("requestPath>all")}
      </button>
      <h2 className="max-w-1/2 min-w-16 truncate" title={request.title}>
        <span translate="no" className="font-mono font-medium">
          {request.title}
        </span>{" "}
        <span className="text-muted">{t("requestPath>from", { client: request.client })}</span>
      </h2>
      <Result request={request} />
      {hasHops && gates && (
        <button
          type="button"
          className="diagram-button text-accent!"
          data-testid="toggle-hops"
          onClick={() => showHops(!showsHops)}
        >
          {drawingText(showsHops ? "gates" : "hops")}
        </button>
      )}
    </>
  )
  if (showsHops && hasHops)
    return (
      <HopsView key={request.id} path={request}>
        {heading}
      </HopsView>
    )
  return <Gates {...{ heading, gates }} />
}

function Gates({ heading, gates }: Pick<Props, "gates"> & { readonly heading: ReactNode }): ReactNode {
  const root = usePathFocus()
  return (
    <div className="@container absolute inset-0 flex flex-col" data-testid="request-gates">
      <div className="flex shrink-0 items-center gap-x-2 border-b border-line px-1 text-small @max-[640px]:flex-wrap">
        {heading}
      </div>
      <div
        ref={root}
        tabIndex={-1}
        className="grid min-h-0 flex-1 grid-cols-1 overflow-y-auto px-4 py-3 outline-none compact:px-3"
      >
        <div className="m-auto w-full max-w-4xl">{gates && <LivePath path={gates} />}</div>
      </div>
    </div>
  )
}
