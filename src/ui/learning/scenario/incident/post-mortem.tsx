import type { ReactNode } from "react"
import type { TypedCommand } from "../../../../worker/protocol/lesson.ts"
import type { ScenarioRunView } from "../../../../worker/protocol/scenario.ts"
import { Chart } from "../../../stage/diagram/metrics/chart.tsx"
import { releaseText } from "../../../stage/diagram/metrics/readout.tsx"
import { useWorld } from "../../../cluster/engine/world.ts"
import { useText } from "../../../widgets/text.ts"
import { ageText } from "../../../platform/time.ts"
import { TimeLink } from "../time-link.tsx"
import { milestonesOf, type Milestone } from "./milestones.ts"

/** The names of CSS variables. */
const colours: Readonly<Record<Milestone["type"], string>> = {
  began: "problem",
  alert: "problem",
  outage: "problem",
  release: "muted",
  command: "accent",
  mitigated: "ready",
  fixed: "ready",
}

/** Numbers would be mistaken for those of the releases in the Metrics view. */
const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

interface Props {
  readonly scenarioRun: ScenarioRunView
  /** The learner's commands that changed something. */
  readonly changes: readonly TypedCommand[]
}

/** The figures, the graph and the timeline of an incident that has ended. */
export function PostMortem({ scenarioRun, changes }: Props): ReactNode {
  const t = useText()
  const record = useWorld(({ diagram: { incidentRecord } }) =>
    incidentRecord?.endedAt === scenarioRun.endedAt ? incidentRecord : undefined,
  )
  const milestones = milestonesOf(scenarioRun, record, changes)
  // The other milestones come in bursts, and their labels would cover the graph.
  const labelled = milestones.filter(({ type }) => type !== "command" && type !== "release")
  const labelOf = (milestone: Milestone): string | undefined => letters[labelled.indexOf(milestone)]
  const marks = milestones.map((each) => ({ at: each.at, label: labelOf(each), colour: colours[each.type] }))
  const title = t("incident>postMortem>graph", { name: record?.alerts[0]?.name })
  return (
    <section className="grid grid-cols-1 gap-2.5 text-small" data-testid="post-mortem">
      <Figures {...scenarioRun} />
      {record?.graph && record.graph.series.length > 0 && (
        <figure className="flex h-36 flex-col gap-1">
          <figcaption className="font-semibold text-muted">{title}</figcaption>
          <Chart name={title} graph={record.graph} axis={{ ...record.axis, releases: [] }} marks={marks} />
        </figure>
      )}
      <ol aria-label={t("incident>postMortem>timeline")} className="grid grid-cols-1 gap-1.5">
        {milestones.map((milestone, i) => (
          <li key={i} className="flex items-start gap-2" data-milestone={milestone.type}>
            <span
              aria-hidden="true"
              className={`grid size-4 shrink-0 place-items-center rounded-full text-canvas ${labelOf(milestone) ? "" : "scale-40"}`}
              style={{ background: `var(--${colours[milestone.type]})` }}
            >
              {labelOf(milestone)}
            </span>
            <TimeLink at={milestone.at} />
            <span className="min-w-0 flex-1 wrap-anywhere">
              <Description {...milestone} />
            </span>
          </li>
        ))}
      </ol>
    </section>
  )
}

function Figures({ goals, timeToMitigate, timeToFix, ownOutages }: ScenarioRunView): ReactNode {
  const t = useText()
  const times = (
    [
      ["Mitigation", timeToMitigate],
      ["Fix", timeToFix],
    ] as const
  )
    .filter(([stage]) => goals.some((goal) => goal.stage === stage))
    .map(([stage, time]) => [
      t(`incident>postMortem>${stage}`),
      time === undefined ? t("incident>postMortem>never") : ageText(time),
    ])
  const figures = ownOutages ? [...times, [t("incident>postMortem>outageCost"), String(ownOutages.cost)]] : times
  return (
    <dl className="flex justify-between gap-3 rounded-card bg-surface px-2.5 py-2 empty:hidden">
      {figures.map(([label, value]) => (
        <div key={label}>
          <dt className="text-muted">{label}</dt>
          <dd className="text-[15px] leading-6 font-semibold tabular-nums">{value}</dd>
        </div>
      ))}
    </dl>
  )
}

function Description(milestone: Milestone): ReactNode {
  const t = useText()
  if (milestone.type === "command")
    return (
      <code translate="no" className="line-clamp-2 font-mono text-tiny">
        $ {milestone.line}
      </code>
    )
  if (milestone.type === "began" && milestone.text !== "")
    return <strong className="font-semibold">{milestone.text}</strong>
  if (milestone.type !== "release")
    return <strong className="font-semibold">{t(`incident>milestone>${milestone.type}`, { ...milestone })}</strong>
  const { release } = milestone
  return (
    <>
      {release.workload === "" ? releaseText(release) : t("incident>milestone>release", { what: releaseText(release) })}{" "}
      {release.commit && (
        <span translate="no" className="text-muted">
          <code>{release.commit.hash}</code> {release.commit.subject}
        </span>
      )}
    </>
  )
}
