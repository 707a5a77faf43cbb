// The second part of a test: availability through a rollout, a drain and outages.
import { useEffect, type ReactNode } from "react"
import { useStore } from "zustand"
import { hasRequestResult, type DisruptionResult, type Loss, type Report } from "../../../worker/protocol/resilience.ts"
import type { Choices } from "../../../worker/protocol/start-test.ts"
import { recordingFrom } from "../../navigation/destination.ts"
import { navigate } from "../../navigation/navigate.ts"
import { isLive } from "../../platform/is-live.ts"
import { closeDialog, showTab } from "../../view-state/settings.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { RunHistory } from "../../widgets/run-history.tsx"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useText } from "../../widgets/text.ts"
import { cancelDisruptions, disruptionTest, keyOf, startDisruptions } from "./disruption-store.ts"

interface Props {
  readonly manifest: string
  readonly choices: Choices
  /** The assumptions that the page shows already. */
  readonly listed: readonly string[]
}

function showFailure({ moment }: Loss, title: string): void {
  const recording = recordingFrom({ type: "file", text: JSON.stringify(moment) })
  void navigate({ ...recording, title }).then((isOpen) => isOpen && showTab("traffic"))
  closeDialog()
}

export function Disruptions({ manifest, choices, listed }: Props): ReactNode {
  const t = useText()
  const key = keyOf({ manifest, choices })
  const answer = useStore(disruptionTest, (state) => (state.key === key ? state.answer : undefined))
  useEffect(() => cancelDisruptions, [key])
  const result = answer?.type === "result" ? answer.result : undefined
  return (
    <section className="grid grid-cols-1 gap-2 border-t border-line pt-4" data-testid="disruptions">
      <h2 className="text-[15px] font-semibold">{t("resilience>disruptions")}</h2>
      <p className="text-muted">{t("resilience>disruptionsHint")}</p>
      <ButtonRow>
        {answer?.type === "progress" ? (
          <>
            <output>{answer.done > 0 ? t("resilience>progress", { ...answer }) : t("resilience>starting")}</output>
            <Button onClick={cancelDisruptions}>{t("resilience>cancel")}</Button>
            <progress
              aria-label={t("resilience>disruptions")}
              className="h-1.5 w-full"
              value={answer.done}
              max={answer.total}
            />
          </>
        ) : (
          !result && (
            <Button
              variant="secondary"
              data-testid="run-disruptions"
              onClick={() => startDisruptions({ manifest, choices })}
            >
              {t("resilience>run")}
            </Button>
          )
        )}
      </ButtonRow>
      {result?.ok === true && (
        <Results report={result.value} listed={listed} open={(loss) => showFailure(loss, t("course>sandbox"))} />
      )}
      {result?.ok === false && (
        <pre translate="no" role="alert" className="font-mono text-small wrap-anywhere whitespace-pre-wrap">
          {result.error}
        </pre>
      )}
    </section>
  )
}

interface Opening {
  readonly open: (loss: Loss) => void
}

function Results({ report, listed, open }: Opening & Pick<Props, "listed"> & { readonly report: Report }): ReactNode {
  const t = useText()
  const { services, watched, entrances } = report
  return (
    <>
      <output>
        {t("resilience>tested", { services: services.join(", "), count: report.seeds })}{" "}
        {watched.length > 0 && t("resilience>watched", { services: watched.join(", ") })}{" "}
        {entrances.length > 0 && t("resilience>entrances", { services: entrances.join(", ") })}
      </output>
      <Notes title={t("resilience>assumptions")} notes={report.assumptions.filter((each) => !listed.includes(each))} />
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
            <span className="block text-muted">
              <TextWithCode text={loss.advice} />
            </span>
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
          <TextWithCode text={problem} />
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
