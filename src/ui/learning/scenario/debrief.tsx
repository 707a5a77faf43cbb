import { useEffect, useState, type ReactNode } from "react"
import type { Debriefed } from "../../../worker/protocol/lesson.ts"
import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import { readDebrief, save } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { Blocks, type Values } from "../lesson/words.tsx"
import { useText } from "../../widgets/text.ts"
import { TimeLink } from "./time-link.tsx"
import { lazyComponent } from "../../widgets/lazy.tsx"

const PostMortem = lazyComponent(async () => (await import("./incident/post-mortem.tsx")).PostMortem)

const noValues: Values = new Map()

/** The author's explanation of a drill and, once it has ended, the commands that the learner ran. */
export function Debrief({
  scenarioRun,
  children,
}: {
  readonly scenarioRun: ScenarioRunView
  /** Shown just above the learner's commands. */
  readonly children?: ReactNode
}) {
  const t = useText()
  const { debrief = "", begunAt, endedAt, alerts, goals } = scenarioRun
  const hasPostMortem = endedAt !== undefined && (alerts !== undefined || goals.some(({ stage }) => stage))
  const branch = useWorld((state) => state.branch)
  const [read, setRead] = useState<Debriefed>()
  useEffect(
    () =>
      void save()
        .then((saved) => saved && readDebrief(debrief, saved))
        .then(setRead),
    [debrief, endedAt, branch],
  )
  if (!read) return null
  const commands = read.commands.filter(({ at }) => at >= begunAt && at <= (endedAt ?? 0))
  return (
    <section className="grid grid-cols-1 gap-2.5" data-testid="drill-debrief">
      {hasPostMortem && <PostMortem scenarioRun={scenarioRun} changes={read.changes} />}
      {debrief !== "" && <h3 className="text-small font-semibold text-muted">{t("course>debrief")}</h3>}
      <Blocks blocks={read.blocks} values={noValues} />
      {children}
      {endedAt !== undefined && (
        <>
          <h3 className="text-small font-semibold text-muted">{t("course>commands")}</h3>
          {commands.length === 0 && <p className="text-small text-muted">{t("course>noCommands")}</p>}
          <ol className="grid gap-1" data-testid="own-commands">
            {commands.map(({ at, host, line }) => (
              <li key={at} className="flex items-baseline gap-2">
                <TimeLink at={at} />
                <code translate="no" className="line-clamp-6 font-mono text-tiny whitespace-pre-wrap wrap-anywhere">
                  {host !== "laptop" && <span className="text-muted">{host}: </span>}
                  {line}
                </code>
              </li>
            ))}
          </ol>
        </>
      )}
    </section>
  )
}
