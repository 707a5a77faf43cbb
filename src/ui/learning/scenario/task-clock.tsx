import { useState, type ReactNode } from "react"
import type { TaskListView } from "../../../worker/protocol/scenario.ts"
import { minutes, never } from "../../../core/base/time.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { occasionOf } from "./exam-occasion.ts"
import { speechText } from "../../widgets/speech-text.ts"
import { useText } from "../../widgets/text.ts"
import { countdownText } from "../../platform/time.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { TimeWarning, warningMinutes } from "../../widgets/time-warning.tsx"
import { submitTasks } from "./runner/actions.ts"

/** The time left in a timed scenario, and the button that ends it early. Stays in view while the tasks scroll. */
export function TaskClock({ list: { name, deadline, submittedAt } }: { readonly list: TaskListView }): ReactNode {
  const t = useText()
  const [isConfirming, setConfirming] = useState(false)
  const time = useWorld(({ now }) => (deadline === never ? undefined : countdownText(deadline - now)))
  const minutesLeft = useWorld(({ now }) => (deadline === never ? 0 : Math.ceil((deadline - now) / minutes(1))))
  const warning = useWorld(({ now }) => warningMinutes((deadline - now) / 1_000_000))
  const isPaused = useWorld(({ playing }) => !playing)
  const isGrading = useWorld(({ now }) => submittedAt !== undefined || now >= deadline)
  return (
    <div className="sticky -top-4 z-10 grid gap-2 border-b border-line bg-canvas py-2" data-task-actions>
      {isGrading ? (
        <output>{t("exam>tasks>grading")}</output>
      ) : (
        <div className="flex items-center justify-between gap-2">
          <p
            role="timer"
            aria-label={time === undefined ? t("exam>tasks>noLimit") : speechText("run>left", { count: minutesLeft })}
            className="text-[15px] font-semibold tabular-nums"
          >
            {time === undefined ? t("exam>tasks>noLimit") : t("exam>tasks>left", { time })}
            {isPaused && <span className="font-normal text-muted"> · {t("exam>paused")}</span>}
          </p>
          {time !== undefined && <TimeWarning minutes={warning} atFirst={t("time>clockRuns")} />}
          <Button
            variant="secondary"

            aria-expanded={isConfirming}
            onClick={() => setConfirming(!isConfirming)}
          >
            {t(`exam>tasks>finish>${occasionOf(name)}`)}
          </Button>
        </div>
      )}
      {isConfirming && !isGrading && (
        <>
          <p role="alert" className="text-small">
            {t("exam>tasks>confirm")}
          </p>
          <ButtonRow>
            <Button variant="primary" disappears onClick={submitTasks}>
              {t("exam>tasks>submit")}
            </Button>
            <Button disappears onClick={() => setConfirming(false)}>
              {t("course>cancel")}
            </Button>
          </ButtonRow>
        </>
      )}
    </div>
  )
}
