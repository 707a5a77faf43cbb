import * as Tabs from "@radix-ui/react-tabs"
import type { ReactNode } from "react"
import { addonPath } from "../../../../core/base/addons.ts"
import type { MetricsFacts } from "../../../../worker/protocol/metrics.ts"
import { metricsTabs } from "../../../../world/scenarios/direction.ts"
import { runLine } from "../../../cluster/engine/command-log.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { setSelection } from "../../../view-state/settings.ts"
import { Button } from "../../../widgets/button.tsx"
import { ManualLink } from "../../../widgets/manual-link.tsx"
import { chooseDisplay, useDisplay } from "../direction.ts"
import { AlertsTab } from "./alerts-tab.tsx"
import { ByPodToggle, RangeSelect, WorkloadSelect } from "./controls.tsx"
import { Notice } from "./notice.tsx"
import { QueryTab } from "./query-tab.tsx"
import { TargetsTab } from "./targets-tab.tsx"
import { t } from "./text.ts"
import { WorkloadsTab } from "./workloads-tab.tsx"

/** The Metrics view: what the cluster's Prometheus has stored. */
export function MetricsView(): ReactNode {
  const facts = useWorld(({ diagram }) => diagram.metrics)
  if (!facts) return null
  if (facts.type === "running") return <Running {...facts} />
  if (facts.type === "not installed") return <NotInstalled />
  if (facts.type === "too large") return <Notice text={t("tooLarge")} />
  return (
    <Notice text={t("notRunning")}>
      {facts.pod !== undefined && (
        <Button variant="secondary" onClick={() => setSelection(facts.pod)}>
          {t("showPod")}
        </Button>
      )}
    </Notice>
  )
}

function NotInstalled(): ReactNode {
  const manifest = addonPath("monitoring")
  const canInstall = useWorld(({ files, policy }) => policy.can.installAddons && files.has(manifest))
  return (
    <Notice text={t("notInstalled")}>
      {canInstall && (
        <Button variant="secondary" onClick={() => void runLine(`kubectl apply -f ${manifest}`)}>
          {t("install")}
        </Button>
      )}
      <ManualLink topic="monitoring">{t("manual")}</ManualLink>
    </Notice>
  )
}

function Running({ content, completions, targetsDown }: Extract<MetricsFacts, { type: "running" }>): ReactNode {
  const { metrics: tab } = useDisplay()
  return (
    <Tabs.Root
      value={tab}
      onValueChange={(value) => chooseDisplay({ metrics: metricsTabs.find((each) => each === value) })}
      className="@container absolute inset-0 flex flex-col"
      data-testid="metrics"
    >
      <div className="flex flex-wrap items-center gap-1.5 px-3 py-1.5">
        <Tabs.List aria-label={t("tabs")} className="mr-auto flex flex-wrap rounded-card bg-surface p-0.5">
          {metricsTabs.map((id) => (
            <Tabs.Trigger
              key={id}
              value={id}
              className="h-6 rounded px-2.5 font-medium whitespace-nowrap text-muted hover:text-text aria-selected:bg-canvas aria-selected:text-text aria-selected:ring-1 aria-selected:ring-line forced-colors:aria-selected:border"
              data-testid={`metrics-${id}`}
            >
              {t(`tab>${id}`)}
              {id === "targets" && targetsDown > 0 && (
                <span className="ml-1.5 text-(--problem)">{t("target>downCount", { count: targetsDown })}</span>
              )}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
        {content.tab === "workloads" && content.shown && <ByPodToggle />}
        {content.tab === "workloads" && <WorkloadSelect {...content} />}
        {"axis" in content && <RangeSelect />}
      </div>
      <Tabs.Content value={tab} className="min-h-0 flex-1 overflow-auto -outline-offset-2">
        {content.tab === "workloads" && <WorkloadsTab {...content} />}
        {content.tab === "query" && <QueryTab result={content} completions={completions} />}
        {content.tab === "targets" && <TargetsTab {...content} />}
        {content.tab === "alerts" && <AlertsTab {...content} />}
      </Tabs.Content>
    </Tabs.Root>
  )
}
