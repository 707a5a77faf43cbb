import { ArrowLeft, Check, Circle } from "lucide-react"
import type { ReactNode } from "react"
import { useStore } from "zustand"
import { builderRun, setBuilderRun } from "../../learning/scenario/builder-session.ts"
import { pace } from "../../cluster/engine/connection.ts"
import { useText } from "../../widgets/text.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { openSitePage } from "../../navigation/links.ts"

/** Leads back to the scenario builder from a run that it has started, and saves a recorded solution. */
export function BuilderRunBar({
  title,
  hasStarted,
}: {
  readonly title: string
  readonly hasStarted: boolean
}): ReactNode {
  const t = useText()
  const run = useStore(builderRun)
  if (run?.title !== title) return null
  const isRecording = run.purpose === "record"
  const save = async (): Promise<void> => (await import("./runs.ts")).saveRecording(run)
  const leave = (): void => {
    pace(false, 1)
    setBuilderRun(undefined)
    openSitePage("builder", isRecording ? "solution" : "check")
  }
  return (
    <div className="grid gap-1.5 border-t border-line bg-canvas px-4 py-2 text-small" data-testid="builder-run">
      <p className="flex gap-1.5">
        {isRecording && <Circle size={10} aria-hidden="true" className="mt-[3px] shrink-0 fill-current text-failed" />}
        {t(isRecording ? "scenario>builder>recording" : "scenario>builder>trying")}
      </p>
      <ButtonRow>
        {isRecording && (
          <Button icon={Check} variant="primary" disabled={!hasStarted} onClick={() => void save()}>
            {t("scenario>builder>save")}
          </Button>
        )}
        <Button className={isRecording ? "" : "-ml-2"} onClick={leave}>
          {!isRecording && <ArrowLeft size={13} aria-hidden="true" />}
          {t(isRecording ? "scenario>builder>cancel" : "scenario>builder>back")}
        </Button>
      </ButtonRow>
    </div>
  )
}
