import { BellRing, Flag } from "lucide-react"
import type { ReactNode } from "react"
import { parseDuration } from "../../../../core/base/duration.ts"
import { minutes } from "../../../../core/base/time.ts"
import { pagingAlertsOf, reportOf, type WrittenScript } from "../../../../worker/protocol/scenario.ts"
import { headStart } from "../../../../worker/protocol/time.ts"
import { descriptionIn } from "../scenario-store.ts"
import { isBeforeOpening, useWorld } from "../../../cluster/engine/world.ts"
import { useText } from "../../../widgets/text.ts"
import { Card } from "../../../widgets/card.tsx"
import { TextWithCode } from "../../../widgets/text-with-code.tsx"
import { Part } from "../run-pane.tsx"
import { Channel } from "./channel.tsx"

/** About how long after its `past` an incident's alert fires. */
const usualAlertDelay = minutes(2)

/** What the learner can read while a scenario's past is simulated. It leaves room for what the opening adds. */
export function IncidentPreview({ script }: { readonly script: WrittenScript }): ReactNode {
  const t = useText()
  const [alert] = pagingAlertsOf(script)
  const report = reportOf(script)
  const runbook = descriptionIn({ script })
  return (
    <div className="grid grid-cols-1 gap-3" data-testid="setting">
      <div className="min-h-22 rounded-lg border border-line px-3 py-2" data-alert={alert}>
        {alert !== undefined && (
          <h3 translate="no" className="flex min-h-7 items-center gap-2 font-semibold wrap-anywhere">
            <BellRing size={16} aria-hidden="true" className="shrink-0 text-(--problem)" />
            {alert}
          </h3>
        )}
        <Progress script={script} />
      </div>
      {report !== undefined && (
        <div className="min-h-37">
          <Channel messages={[{ text: report }]} />
        </div>
      )}
      <div className="task-band -mx-(--gutter) min-h-51 py-4">
        <Card icon={Flag} title={t("scenario>goals>title")} waits>
          <p className="text-muted">{t("scenario>goals>waiting")}</p>
        </Card>
      </div>
      {runbook !== "" && (
        <Part title={t("incident>runbook")}>
          <p className="whitespace-pre-line">
            <TextWithCode text={runbook} />
          </p>
        </Part>
      )}
    </div>
  )
}

function Progress({ script }: { readonly script: WrittenScript }): ReactNode {
  const t = useText()
  const simulated = useWorld((state) => (isBeforeOpening(state) ? state.now : 0))
  const hasStopped = useWorld(({ failed }) => failed !== undefined)
  if (hasStopped) return null
  const expected = headStart + (parseDuration(script.past ?? "") ?? 0) + usualAlertDelay
  return (
    <div className="grid gap-2 pt-1 text-small text-muted">
      {t("incident>preparing")}
      <progress value={simulated} max={expected} className="h-1 w-full accent-accent" aria-hidden="true" />
    </div>
  )
}
