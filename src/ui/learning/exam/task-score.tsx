import type { ReactNode } from "react"
import type { ScenarioRunView, TaskListView } from "../../../worker/protocol/scenario.ts"
import { useText } from "../../widgets/text.ts"

/** The verdict of a timed exam, and the points in each domain. */
export function TaskScore({ run, list }: { readonly run: ScenarioRunView; readonly list: TaskListView }): ReactNode {
  const t = useText()
  const domains = [...new Set(list.tasks.map(({ domain }) => domain))].filter((domain) => domain !== "")
  const sum = (domain: string, field: "points" | "pointsMax"): number =>
    list.tasks.reduce((total, task) => total + (task.domain === domain ? (task[field] ?? 0) : 0), 0)
  return (
    <>
      <p data-spoken>
        {t(run.status === "passed" ? "exam>tasks>passed" : "exam>tasks>failed", { percent: list.passPercent })}
      </p>
      <dl className="grid gap-1 text-small empty:hidden">
        {domains.map((domain) => (
          <div key={domain} className="flex justify-between gap-3">
            <dt>{domain}</dt>
            <dd className="shrink-0 tabular-nums">{`${sum(domain, "points")}/${sum(domain, "pointsMax")}`}</dd>
          </div>
        ))}
      </dl>
    </>
  )
}
