import { BellRing, ChartLine, CircleCheck, Diff } from "lucide-react"
import type { ReactNode } from "react"
import type { IncidentAlert } from "../../../../worker/protocol/metrics.ts"
import { chooseDisplay } from "../../../stage/diagram/direction.ts"
import { inHistory, useWorld } from "../../../cluster/engine/world.ts"
import { useCan } from "../../../cluster/engine/policy.ts"
import { offersChanges, showChanges } from "../../../tools/actions/show-changes.ts"
import { showView } from "../../../view-state/diagram-view.ts"
import { translateMessage } from "../../../../messages/format.ts"
import { announce } from "../../../platform/announce.ts"
import { useText } from "../../../widgets/text.ts"
import { clockText } from "../../../platform/time.ts"
import { Button } from "../../../widgets/button.tsx"
import { recoveryTime } from "../../../../worker/protocol/scenario.ts"
import { showSheet } from "../../../view-state/settings.ts"

function showGraphs(entry: string): void {
  chooseDisplay({ metrics: "workloads", workload: entry })
  showView("metrics")
  showSheet("diagram")
  announce(translateMessage("incident>shownInDiagram"))
}

/** The alert that opened the incident, as Prometheus has it now, and the others that have fired. */
export function LiveAlerts(): ReactNode {
  const t = useText()
  const alerts = useWorld(({ diagram }) => diagram.incidentAlerts)
  const hasChanges = useWorld(offersChanges)
  const isRewound = useWorld(inHistory)
  const isJustMitigated = useWorld(({ now, scenarioRun }) =>
    scenarioRun?.goals.some(
      ({ stage, state, decidedAt = 0 }) => stage && state === "passed" && now < decidedAt + recoveryTime,
    ),
  )
  if (alerts === undefined) return null
  const [first, ...others] = alerts ?? []
  const absence = alerts === null ? "unknown" : isRewound ? "noneYet" : "none"
  const firingCount = others.filter(({ state }) => state === "firing").length
  return (
    <section
      aria-label={t("incident>alert>title")}
      className={`grid grid-cols-1 gap-1 rounded-lg border px-3 py-2 ${first?.state === "firing" ? "border-(--problem)" : "border-line"}`}
      data-testid="live-alerts"
    >
      {first ? <Alert {...first} /> : <p className="text-muted">{t(`incident>alert>${absence}`)}</p>}
      {first && hasChanges && (
        <Button icon={Diff} className="-ml-2 justify-self-start text-accent!" onClick={() => showChanges()}>
          {t("changes>title")}
        </Button>
      )}
      {isJustMitigated && first?.state === "firing" && (
        <p className="text-small text-muted">{t("incident>alert>lags")}</p>
      )}
      {others.length > 0 && (
        <details className="border-t border-line pt-1 text-small">
          <summary className="cursor-pointer leading-6 text-muted hover:text-text">
            {t("incident>alert>others", { count: others.length, firing: firingCount })}
          </summary>
          {others.map((alert) => (
            <Alert key={alert.name} {...alert} />
          ))}
        </details>
      )}
    </section>
  )
}

function Alert({ name, state, summaries, firedAt, lastFiringAt, entry }: IncidentAlert): ReactNode {
  const t = useText()
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const hasGraphs = useCan("seeDiagram")
  const Icon = state === "resolved" ? CircleCheck : BellRing
  return (
    <div className="pb-1 wrap-anywhere" data-spoken data-alert={name} data-state={state}>
      <div className="flex items-center gap-2">
        <Icon
          size={16}
          aria-hidden="true"
          className={`shrink-0 ${state === "resolved" ? "text-ready" : "text-(--problem)"}`}
        />
        <h3 translate="no" className="min-w-0 flex-1 font-semibold">
          {name}
        </h3>
        {hasGraphs && (
          <Button icon={ChartLine} className="-mr-2 shrink-0 text-accent!" onClick={() => showGraphs(entry)}>
            {t("incident>alert>graphs")}
          </Button>
        )}
      </div>
      {summaries.map((summary) => (
        <p key={summary}>{summary}</p>
      ))}
      <output className="block text-small text-muted tabular-nums" data-spoken-title={name}>
        <span className="sr-only" data-unspoken>
          {name}:{" "}
        </span>
        {t(`incident>alert>${state}`, { from: clockText(epoch, firedAt), until: clockText(epoch, lastFiringAt) })}
      </output>
    </div>
  )
}
