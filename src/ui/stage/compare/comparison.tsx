import { useEffect, useState, type ReactNode } from "react"
import type { Compared } from "../../../worker/protocol/time.ts"
import { compare } from "../../cluster/engine/connection.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { pageActions } from "../../tools/actions/page-actions.ts"
import { PageOffer } from "../../tools/actions/page-button.tsx"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { Waiting } from "../../widgets/waiting.tsx"
import { compareWith, usePair } from "../../cluster/engine/compared-branch.ts"
import { Differences } from "./differences.tsx"
import { seconds } from "../../../core/base/time.ts"
import { RunFigure } from "../../widgets/run-figure/run-figure.tsx"
import type { Run } from "../../widgets/run-figure/run-finding.ts"
import { timeText } from "../../cluster/engine/time-text.ts"

/**
 * Compares the current branch of the simulation's history with another at the same simulated time: their ready Pods
 * over time, and the objects that differ.
 */
export function Comparison() {
  const t = useText()
  const isShown = useWorld(({ policy }) => policy.can.readObjects)
  const { first, others, second } = usePair()
  const compared = useCompared(second?.id)
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  if (!isShown) return <p className="p-3 text-muted">{t("knowledge>hiddenView")}</p>
  if (!first || !second) return <SingleBranchHint />
  const names = [first.name, second.name] as const
  return (
    <div className="@container flex h-full flex-col" data-testid="comparison">
      <div className="flex shrink-0 flex-wrap items-center gap-x-4 gap-y-1 px-3 pt-2">
        <label className="flex min-w-0 items-center gap-2">
          <span className="truncate">{t("comparison>with", { name: first.name })}</span>
          <select
            value={second.id}
            className="rounded-card border border-line bg-canvas px-1.5 py-1"
            onChange={(event) => compareWith(Number(event.currentTarget.value))}
            data-testid="compare-with"
          >
            {others.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
        {compared && (
          <span className="text-small text-muted">
            {t("comparison>at", { clock: clockText(epoch, compared.at), fork: clockText(epoch, compared.forkedAt) })}
          </span>
        )}
      </div>
      {compared ? (
        <Outcome compared={compared} names={names} />
      ) : (
        <Waiting text={t("comparison>waiting")} className="p-3 text-muted" />
      )}
    </div>
  )
}

/** Shown while there is only one branch. It offers to rewind, which is how another is created. */
function SingleBranchHint() {
  const t = useText()
  return (
    <div className="max-w-[80ch] p-3 text-muted">
      <p>{t("comparison>none")}</p>
      <PageOffer action={pageActions.previous} />
    </div>
  )
}

function Outcome({ compared, names }: { readonly compared: Compared; readonly names: readonly [string, string] }) {
  const t = useText()
  return (
    <section
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
      tabIndex={0}
      aria-label={t("comparison>title")}
      className="grid min-h-0 flex-1 gap-x-4 [container:outcome/size] overflow-y-auto px-3 py-2 outline-offset-[-2px] @[720px]:grid-cols-[7fr_3fr] @[720px]:grid-rows-[minmax(0,1fr)] @[720px]:overflow-hidden"
    >
      <Histories compared={compared} names={names} />
      <Differences compared={compared} names={names} />
    </section>
  )
}

function Histories({
  compared,
  names,
}: {
  readonly compared: Compared
  readonly names: readonly [string, string]
}): ReactNode {
  const t = useText()
  const { ready, forkedAt, at, histories } = compared
  const runOf = (i: 0 | 1): Run => {
    const [name, history] = [names[i], histories[i]]
    const readyPods = ready[i].at.map((time, n) => [time / seconds(1), ready[i].values[n] ?? 0] as const)
    const plot = {
      label: t("comparison>ready"),
      unit: "",
      points: [[0, 0], ...readyPods, [history.until, null]],
    } as const
    return {
      name,
      where: t("runFigure>onBranch", { name }),
      origin: 0,
      history: { ...history, readyPods, quietLanes: [], plots: [plot] },
    }
  }
  return (
    <section
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
      tabIndex={0}
      aria-label={t("comparison>ready")}
      className="flex min-w-0 flex-col -outline-offset-2 @max-[720px]:h-max @max-[720px]:min-h-[min(20rem,100cqh)] @[720px]:overflow-y-auto"
    >
      <RunFigure
        run={runOf(0)}
        first={runOf(1)}
        sinceFork={{ from: forkedAt / seconds(1), until: at / seconds(1) }}
        clock={{ timeText: (time) => timeText(seconds(time)) }}
        fills
      />
    </section>
  )
}

/** The shortest interval between refreshes while time runs. */
const gapMillis = 1_500

/**
 * Compares the current branch with `branch`. The result is refreshed, at most once per `gapMillis`, when the simulated
 * time or the current branch has changed.
 */
function useCompared(branch: number | undefined): Compared | undefined {
  const [compared, setCompared] = useState<Compared>()
  useEffect(() => {
    if (branch === undefined) return undefined
    let cancelled = false
    let timer: ReturnType<typeof setTimeout> | undefined
    let requestedPosition: string | undefined
    const position = (): string => `${world.getState().branch} ${world.getState().now}`
    const refresh = async (): Promise<void> => {
      timer = undefined
      requestedPosition = position()
      const response = await compare(branch)
      if (cancelled) return
      if (response) setCompared(response)
      timer = setTimeout(poll, gapMillis)
    }
    const poll = (): void => {
      // Another cluster may have been opened, in which this branch ID is missing or means something else.
      const { branch: shown, timeline } = world.getState()
      if (shown === branch || !timeline?.branches.some(({ id }) => id === branch)) return
      if (requestedPosition === position()) timer = setTimeout(poll, gapMillis / 5)
      else void refresh()
    }
    poll()
    return () => {
      cancelled = true
      clearTimeout(timer)
    }
  }, [branch])
  const shown = useWorld((state) => state.branch)
  return compared && compared.branches[0] === shown && compared.branches[1] === branch ? compared : undefined
}
