import { useEffect, type ReactNode } from "react"
import { useStore } from "zustand"
import { hasRequestResult, type DisruptionResult, type Loss, type Report } from "../../../worker/protocol/resilience.ts"
import { draft } from "../editor/draft.ts"
import { isLive } from "../../platform/is-live.ts"
import { showTab } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { Window } from "../../widgets/window.tsx"
import { manifestTest, startTest } from "./store.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { recordingFrom } from "../../navigation/destination.ts"
import { navigate } from "../../navigation/navigate.ts"
import { RunHistory } from "../../widgets/run-history.tsx"

/** Tests the editor's text, and shows the progress and the report. */
export function TestWindow({ close }: { readonly close: () => void }): ReactNode {
  const t = useText()
  const answer = useStore(manifestTest, (state) => state.answer)
  useEffect(() => startTest(draft.getState().text), [])
  const open = ({ moment }: Loss): void => {
    const recording = recordingFrom({ type: "file", text: JSON.stringify(moment) })
    void navigate({ ...recording, title: t("course>sandbox") }).then((isOpen) => isOpen && showTab("traffic"))
    close()
  }
  const result = answer?.type === "result" ? answer.result : undefined
  const progress = answer?.type === "progress" ? answer : undefined
  return (
    <Window
      title={t("resilience>title")}
      about={t("resilience>about")}
      className="flex w-[min(760px,calc(100vw-24px))] flex-col gap-3 overflow-y-auto"
      testId="manifest-test"
      close={close}
    >
      {!result && (
        <>
          <output>{progress ? t("resilience>progress", { ...progress }) : t("resilience>starting")}</output>
          <progress
            aria-label={t("resilience>title")}
            className="h-1.5 w-full"
            value={progress?.done ?? 0}
            max={progress?.total}
          />
        </>
      )}
      {result?.ok === true && <Findings report={result.value} open={open} />}
      {result?.ok === false && (
        <pre translate="no" role="alert" className="font-mono text-small whitespace-pre-wrap text-failed">
          {result.error}
        </pre>
      )}
      <ButtonRow>
        <Button className="ml-auto" onClick={close}>
          {t(result ? "resilience>close" : "resilience>cancel")}
        </Button>
      </ButtonRow>
    </Window>
  )
}

interface Opening {
  readonly open: (loss: Loss) => void
}

function Findings({ report, open }: Opening & { readonly report: Report }): ReactNode {
  const t = useText()
  const { services, watched, entrances } = report
  return (
    <>
      <output>
        {t("resilience>tested", { services: services.join(", "), count: report.seeds })}{" "}
        {watched.length > 0 && t("resilience>watched", { services: watched.join(", ") })}{" "}
        {entrances.length > 0 && t("resilience>entrances", { services: entrances.join(", ") })}
      </output>
      <Notes title={t("resilience>assumptions")} notes={report.assumptions} />
      {report.disruptions.map((result) => (
        <Disruption key={result.name} result={result} open={open} />
      ))}
      <Notes title={t("resilience>limits")} notes={report.limits} />
    </>
  )
}

function Notes({ title, notes }: { readonly title: string; readonly notes: readonly string[] }): ReactNode {
  if (notes.length === 0) return null
  return (
    <section className="text-small text-muted">
      <h3 className="font-medium">{title}</h3>
      <ul className="list-disc pl-5">
        {notes.map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </section>
  )
}

function Disruption({ result, open }: Opening & { readonly result: DisruptionResult }): ReactNode {
  const t = useText()
  const { title, losses, problems, stuck, untested, lostData, history, ...figures } = result
  const hasPassed = !stuck && figures.worstAvailability === 100
  return (
    <section className="grid gap-1.5 rounded-lg border border-line p-3" data-testid={`disruption-${result.name}`}>
      <h3 className="flex justify-between gap-3 font-semibold">
        {title}
        {untested ? (
          <span className="text-muted">{t("resilience>untested")}</span>
        ) : (
          <span className={hasPassed && !lostData ? "text-ready" : "text-failed"}>
            {t(hasPassed ? "resilience>available" : stuck ? "resilience>stuck" : "resilience>worst", figures)}
            {lostData && ` · ${t("resilience>lostData")}`}
          </span>
        )}
      </h3>
      {hasRequestResult(result) && (
        <p className="text-small text-muted">
          {t(figures.failed > 0 ? "resilience>requests" : "resilience>noLoss", figures)}
        </p>
      )}
      {losses.map((loss) => (
        <div key={loss.service + loss.cause} className="flex items-start justify-between gap-3">
          <p>
            <b className="font-medium">{t("resilience>loss", { service: loss.service, failed: loss.failed })}</b>{" "}
            {loss.cause}
            <span className="block text-muted">{withCode(loss.advice)}</span>
          </p>
          {!isLive && (
            <Button variant="secondary" className="shrink-0" onClick={() => open(loss)}>
              {t("resilience>open")}
            </Button>
          )}
        </div>
      ))}
      {problems.map((problem) => (
        <p key={problem} className="text-failed">
          {withCode(problem)}
        </p>
      ))}
      {history && !untested && (
        <RunHistory
          run={{
            name: t(hasPassed ? "resilience>oneRun" : "resilience>worstRun"),
            history,
            isInconclusive: !hasRequestResult(result),
          }}
        />
      )}
    </section>
  )
}

/** Backticks mark code. */
const withCode = (text: string): ReactNode =>
  text.split("`").map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <code translate="no" key={part} className="font-mono text-small">
        {part}
      </code>
    ),
  )
