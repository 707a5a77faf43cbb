import { GitBranch, TriangleAlert } from "lucide-react"
import type { ReactNode } from "react"
import { historyActionText } from "../../../../messages/history-text.ts"
import type { BranchHistory } from "../../../../worker/protocol/history.ts"
import { useReplay } from "../../../cluster/engine/replays.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { holdInView } from "../../../platform/scroll.ts"
import { setHistoryRange } from "../../../view-state/diagram-view.ts"
import { HistoryChart } from "../../../widgets/history/history-chart.tsx"
import { FailedRequests, HistoryLegend } from "../../../widgets/history/history-legend.tsx"
import { HistorySentences } from "../../../widgets/history/history-sentences.tsx"
import { historyTimeText } from "../../../widgets/history/time-axis.tsx"
import { useText } from "../../../widgets/text.ts"
import { OtherBranchChoice } from "../side-by-side.tsx"
import { useHistoryActions } from "./use-history-actions.ts"

interface Props {
  readonly pair: readonly [BranchHistory, BranchHistory]
  readonly isText: boolean
}

/** Two branches on one time axis, the older one on top. Only the current one can be rewound. */
export function BranchHistories({ pair, isText }: Props): ReactNode {
  return (
    <>
      {pair.map((own) => (
        <BranchRun key={own.branch} own={own} pair={pair} isText={isText} />
      ))}
      {!isText && <HistoryLegend histories={pair.map(({ history }) => history)} />}
    </>
  )
}

function BranchRun({ own, pair, isText }: Props & { readonly own: BranchHistory }): ReactNode {
  const t = useText()
  const { branch, history, axis, origin } = own
  const name = useWorld(({ timeline }) => timeline?.branches.find(({ id }) => id === branch)?.name ?? "")
  const isCurrent = useWorld((state) => state.branch === branch)
  const isReplaying = useWorld(({ skipping }) => skipping) && isCurrent
  const { onWhy, ...actions } = useHistoryActions()
  const title = isCurrent ? t("views>pair>current", { name }) : name
  const shown = { history, ...(origin !== undefined && { origin }) }
  const delay = axis.from - pair[0].axis.from
  const replay = useReplay(branch)
  const isNew = useWorld(({ end }) => isCurrent && replay !== undefined && end <= replay.until)
  return (
    <section
      ref={isNew ? holdInView : undefined}
      aria-label={title}
      aria-busy={isReplaying}
      data-testid={isCurrent ? "branch-current" : "branch-other"}
    >
      <div className="flex flex-wrap items-center gap-x-1.5 pb-1">
        <GitBranch size={13} aria-hidden="true" />
        <strong className="font-semibold wrap-anywhere">{title}</strong>
        {!isCurrent && <OtherBranchChoice />}
        <span className="mr-auto text-small text-muted">{isReplaying && t("whatIf>replaying")}</span>
        <FailedRequests history={history} />
      </div>
      <Warnings own={own} />
      {isText ? (
        <HistorySentences {...shown} {...(isCurrent && { onTime: actions.onTime, onWhy })} />
      ) : (
        <HistoryChart
          name={title}
          {...shown}
          {...(isCurrent && actions)}
          axis={axis}
          onZoom={({ from, until }) =>
            setHistoryRange({ type: "zoom", interval: { from: from - delay, until: until - delay } })
          }
        />
      )}
    </section>
  )
}

function Warnings({ own: { branch, origin, failedCommands } }: { readonly own: BranchHistory }): ReactNode {
  const t = useText()
  const warnings = (useReplay(branch)?.warnings ?? []).map((each) => ({ ...each, at: each.at / 1e6 }))
  const texts = [
    ...warnings.map((each) => t(`whatIf>warning>${each.type}`, { ...each, time: historyTimeText(each.at, origin) })),
    ...failedCommands
      .filter(({ at }) => !warnings.some((each) => each.at === at))
      .map((each) =>
        t("whatIf>warning>failed", { command: historyActionText(each), time: historyTimeText(each.at, origin) }),
      ),
  ]
  return [...new Set(texts)].map((text) => (
    <p key={text} className="flex gap-1.5 pb-1 text-small wrap-anywhere" data-testid="replay-warning">
      <TriangleAlert size={14} aria-hidden="true" className="mt-px shrink-0 text-not-ready" />
      {text}
    </p>
  ))
}
