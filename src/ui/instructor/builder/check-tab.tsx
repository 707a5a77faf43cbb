import { CircleCheck, CircleX, TriangleAlert } from "lucide-react"
import { useEffect, type ReactNode } from "react"
import type { CheckRun } from "../../../worker/protocol/builder.ts"
import { failedDownloadIn } from "../../../worker/protocol/downloads.ts"
import { t } from "./builder-text.ts"
import {
  checkSeeds,
  findingOf,
  isGood,
  startCheck,
  stopCheck,
  suspectStepOf,
  useCheck,
  type Check,
} from "./check-store.ts"
import { obstacleOf, type ModelProps } from "./model.ts"
import { Section } from "./parts.tsx"
import { Button } from "../../widgets/button.tsx"
import { RunHistory } from "../../widgets/run-history.tsx"

/** A drag on the timeline changes the draft many times, and only the last version is checked. */
const restartMillis = 300
const unreadyPodsMax = 8

export function CheckTab({ model }: ModelProps): ReactNode {
  const check = useCheck(model)
  const canRun = model.problems.length === 0 && !model.isPending
  useEffect(() => {
    if (check || !canRun) return undefined
    const timer = setTimeout(() => startCheck(model), restartMillis)
    return () => clearTimeout(timer)
  }, [check, canRun, model])
  const controls =
    check?.state === "running" ? (
      <Button onClick={() => stopCheck()}>{t("check>stop")}</Button>
    ) : (
      check?.state === "stopped" && <Button onClick={() => startCheck(model)}>{t("check>again")}</Button>
    )
  return (
    <Section title={t("check>title")} about={t("check>about", { count: checkSeeds })} controls={controls}>
      <output className="grid gap-2" data-testid="check-summary">
        {model.problems.length > 0 ? (
          t(obstacleOf(model))
        ) : (
          <Summary check={check} total={checkSeeds * (model.solution.length > 0 ? 2 : 1)} />
        )}
        {check?.state === "done" && <LazyRepairs check={check} />}
      </output>
      {check?.runs.some(({ verdict }) => verdict !== "broken") && <Results runs={check.runs} />}
    </Section>
  )
}

function Summary({ check, total }: { readonly check: Check | undefined; readonly total: number }): ReactNode {
  const box = "flex min-h-9 items-center gap-2 rounded-card border px-2.5 py-1.5"
  if (!check || check.state === "running") {
    const done = check?.runs.length ?? 0
    return (
      <span className={`${box} border-line`}>
        <progress value={done} max={total} className="h-1.5 w-32" aria-hidden="true" />
        {done < total ? t("check>running", { done, total }) : t("check>tryingLazy")}
      </span>
    )
  }
  const why = check.runs.find(({ verdict }) => verdict === "broken")?.why
  return (
    <span className={`${box} font-medium ${isGood(check) ? "border-ready" : "border-not-ready"}`}>
      {isGood(check) ? (
        <CircleCheck size={16} aria-hidden="true" className="shrink-0 text-ready" />
      ) : (
        <TriangleAlert size={16} aria-hidden="true" className="shrink-0 text-not-ready" />
      )}
      {check.state === "stopped"
        ? t("check>stopped", { error: failedDownloadIn(check.error) ? t("check>notDownloaded") : check.error })
        : t(`check>${findingOf(check)}`, { why, step: suspectStepOf(check.runs) })}
    </span>
  )
}

function LazyRepairs({ check: { lazy } }: { readonly check: Check }): ReactNode {
  const passing = lazy.filter(({ passes }) => passes)
  if (lazy.length === 0) return null
  if (passing.length === 0) return <span className="text-small text-muted">{t("check>lazyFail")}</span>
  return (
    <span className="flex gap-2 rounded-card border border-not-ready px-2.5 py-1.5" data-testid="lazy-repairs">
      <TriangleAlert size={16} aria-hidden="true" className="mt-0.5 shrink-0 text-not-ready" />
      <span className="grid gap-1">
        {passing.map(({ repair, line }) => (
          <span key={repair}>
            <span className="font-medium">{t(`check>lazy>${repair}`)}</span>{" "}
            <code translate="no" className="block font-mono text-small text-muted wrap-anywhere">
              {line}
            </code>{" "}
          </span>
        ))}
        {t("check>lazyAdvice")}
      </span>
    </span>
  )
}

function Results({ runs }: { readonly runs: readonly CheckRun[] }): ReactNode {
  const columns = [runs.filter(({ isSolved }) => !isSolved), runs.filter(({ isSolved }) => isSolved)].filter(
    (column) => column.length > 0,
  )
  // Without the solution, the objects that it creates are missing. A warning that only some seeds have is chance.
  const complete = columns.at(-1) ?? []
  const warnings = (complete[0]?.warnings ?? []).filter((warning) =>
    complete.every((run) => run.warnings.some((each) => each.split(":")[0] === warning.split(":")[0])),
  )
  const unsolved = runs.find(({ isSolved, verdict }) => isSolved && verdict === "failed")
  return (
    <>
      <table className="w-full table-fixed text-left text-small [&_td,&_th]:border-b [&_td,&_th]:border-line [&_td,&_th]:py-1 [&_td,&_th]:pr-3 [&_td,&_th]:align-top">
        <thead className="text-muted">
          <tr className="*:font-normal">
            <th>{t("check>goal")}</th>
            {columns.map((_, i) => (
              <th key={i}>{t(i === 0 ? "check>idle" : "check>solved")}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {runs[0]?.goals.map(({ name, title }, goal) => (
            <tr key={name}>
              <th scope="row" className="font-normal">
                <bdi>{title}</bdi>
              </th>
              {columns.map((column, i) => (
                <Outcome key={i} outcomes={column.flatMap((run) => run.goals[goal] ?? [])} />
              ))}
            </tr>
          ))}
          <tr className="font-medium">
            <th scope="row" className="font-medium">
              {t("check>overall")}
            </th>
            {columns.map((column, i) => (
              <Outcome key={i} outcomes={column.map(({ verdict, why }) => ({ passed: verdict === "passed", why }))} />
            ))}
          </tr>
        </tbody>
      </table>
      {warnings.length > 0 && (
        <ul aria-label={t("check>warnings")} className="grid gap-1 text-small">
          {warnings.map((warning) => (
            <li key={warning} className="flex gap-1.5 wrap-anywhere">
              <TriangleAlert size={14} aria-hidden="true" className="mt-px shrink-0 text-not-ready" />
              {warning}
            </li>
          ))}
        </ul>
      )}
      {unsolved && unsolved.unreadyPods.length > 0 && (
        <div className="text-small">
          <p>{t("check>unready", { seed: unsolved.seed })}</p>
          <ul translate="no" className="font-mono text-muted wrap-anywhere">
            {unsolved.unreadyPods.slice(0, unreadyPodsMax).map((pod) => (
              <li key={pod}>{pod}</li>
            ))}
            {unsolved.unreadyPods.length > unreadyPodsMax && <li>…</li>}
          </ul>
        </div>
      )}
      <CheckFigure runs={runs} />
    </>
  )
}

/** The run with the solution, over the one without it. Only the first seed's runs have a history. */
function CheckFigure({ runs }: { readonly runs: readonly CheckRun[] }): ReactNode {
  const [idle, solved] = [false, true].map((isSolved) => runs.find((run) => run.isSolved === isSolved)?.history)
  if (!idle) return null
  if (!solved) return <RunHistory run={{ name: t("check>idle"), history: idle }} />
  return (
    <RunHistory
      run={{ name: t("check>solved"), where: t("check>withSolution"), history: solved }}
      first={{ name: t("check>without"), where: t("check>withoutSolution"), history: idle }}
    />
  )
}

function Outcome({
  outcomes,
}: {
  readonly outcomes: readonly { readonly passed: boolean; readonly why: string }[]
}): ReactNode {
  const failure = outcomes.find(({ passed }) => !passed)
  const passed = outcomes.filter((outcome) => outcome.passed).length
  const Icon = failure ? CircleX : CircleCheck
  return (
    <td>
      <span className="flex gap-1.5 wrap-anywhere">
        <Icon size={14} aria-hidden="true" className={`mt-px shrink-0 ${failure ? "text-failed" : "text-ready"}`} />
        <span>
          {t(!failure ? "check>passes" : passed === 0 ? "check>fails" : "check>mixed", {
            passed,
            seeds: outcomes.length,
          })}
          {failure?.why && <span className="block text-tiny font-normal text-muted">{failure.why}</span>}
        </span>
      </span>
    </td>
  )
}
