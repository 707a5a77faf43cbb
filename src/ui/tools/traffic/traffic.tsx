import { useState } from "react"
import { targetWithMethod, type FlowView } from "../../../worker/protocol/traffic.ts"
import { act } from "../../cluster/engine/connection.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { useCan } from "../../cluster/engine/policy.ts"
import { useText } from "../../widgets/text.ts"
import { Charts } from "./charts.tsx"
import { endpointsOf } from "./stats.ts"
import { Hops } from "./hops.tsx"
import { LastOutage } from "./last-outage.tsx"
import { NewFlow, Offer } from "./new-flow.tsx"
import { Summary } from "./summary.tsx"
import { startAgain } from "../actions/send-traffic.ts"
import { SeriesTable, EndpointTable } from "./tables.tsx"
import { Button } from "../../widgets/button.tsx"

type Part = "charts" | "table" | "path"
const parts: readonly Part[] = ["charts", "table", "path"]

/** The Traffic tab: charts of user traffic, the same data as text and as a table, and traces of single requests. */
export function Traffic() {
  const t = useText()
  const flows = useWorld((state) => state.traffic)
  const reachable = useWorld(({ hosts }) => [...hosts.values()].some(({ role }) => role === "users"))
  const canChange = useCan("changeTraffic")
  const [chosen, setChosen] = useState<string>()
  const [part, setPart] = useState<Part>("charts")
  const [opens, setOpens] = useState(false)
  const flow =
    (chosen === undefined ? undefined : flows.get(chosen)) ??
    [...flows.values()].find(({ stopped }) => !stopped) ??
    [...flows.values()].at(-1)
  if (!reachable) return <p className="max-w-[80ch] p-3 text-muted">{t("traffic>noUsers")}</p>
  if (!flow) {
    return (
      <section
        aria-label={t("traffic>title")}
        className="flex h-full flex-col items-start gap-2 overflow-y-auto p-3"
        data-testid="traffic"
      >
        <p className="text-muted">{t("traffic>none")}</p>
        {canChange && <Offer />}
        {canChange && <NewFlow />}
      </section>
    )
  }
  return (
    <section aria-label={t("traffic>title")} className="@container flex h-full flex-col" data-testid="traffic">
      <div className="flex shrink-0 flex-wrap items-center gap-x-3 gap-y-1 px-3 pt-1.5">
        <select
          aria-label={t("traffic>shown")}
          value={flow.id}
          className="max-w-[40ch] @max-[720px]:max-w-[24ch] rounded-card border border-line bg-canvas px-1.5 py-0.5"
          onChange={(event) => setChosen(event.currentTarget.value)}
          data-testid="flow"
        >
          {[...flows.values()].map((each) => (
            <option key={each.id} value={each.id}>
              {`${t("traffic>flow", { target: targetWithMethod(each), rate: each.rate, from: t(`traffic>where>${each.from}`) })}${each.stopped ? `, ${t("traffic>stopped")}` : ""}`}
            </option>
          ))}
        </select>
        {canChange && <Controls key={flow.id} flow={flow} />}
        <button
          type="button"
          hidden={!canChange}
          aria-expanded={opens}
          className="rounded-card px-1 py-0.5 text-small text-accent hover:bg-hover"
          onClick={() => setOpens(!opens)}
        >
          {t("traffic>more")}
        </button>
        <fieldset aria-label={t("traffic>parts")} className="ml-auto flex gap-0.5">
          {parts.map((each) => (
            <button
              key={each}
              type="button"
              aria-pressed={part === each}
              className="rounded-card px-2 py-0.5 text-small text-muted hover:bg-hover aria-pressed:bg-hover aria-pressed:text-text"
              onClick={() => setPart(each)}
              data-testid={`part-${each}`}
            >
              {t(`traffic>part>${each}`)}
            </button>
          ))}
        </fieldset>
      </div>
      {opens && (
        <div className="shrink-0 px-3 pt-1">
          <NewFlow onStarted={(id) => (setChosen(id), setOpens(false))} />
        </div>
      )}
      <Summary flow={flow} />
      {/* Hide the outage summary while a request trace is shown, because the trace needs the space for all its hops. */}
      {part !== "path" && <LastOutage flow={flow} />}
      <section
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
        tabIndex={0}
        aria-label={t(`traffic>part>${part}`)}
        className="min-h-0 flex-1 overflow-y-auto px-3 pb-1 outline-offset-[-2px]"
      >
        {part === "charts" && <Charts flow={flow} />}
        {part === "table" && (
          <div className="flex flex-wrap gap-x-8 gap-y-2">
            <SeriesTable flow={flow} />
            <EndpointTable id={flow.id} endpoints={endpointsOf(flow, world.getState().now)} />
          </div>
        )}
        {part === "path" && <Hops key={flow.id} flow={flow} first="failed" />}
      </section>
    </section>
  )
}

/**
 * The controls for a stream of simulated user requests (a flow): stop it, start it again with the same settings, or
 * change its rate.
 */
function Controls({ flow }: { readonly flow: FlowView }) {
  const t = useText()
  const { id, rate, stopped } = flow
  const [rateText, setRateText] = useState(String(rate))
  const submitRate = (): void => {
    const value = Number(rateText)
    if (Number.isInteger(value) && value > 0 && value !== rate) act({ type: "traffic/rate", id, rate: value })
    else setRateText(String(rate))
  }
  if (stopped) {
    return (
      <Button variant="secondary" onClick={() => startAgain(flow)} data-testid="traffic-again">
        {t("traffic>again")}
      </Button>
    )
  }
  return (
    <>
      <label className="flex items-center gap-1.5 text-small text-muted">
        <span className="@max-[720px]:sr-only">{t("traffic>rate")}</span>
        <input
          type="number"
          min={1}
          max={20_000}
          value={rateText}
          aria-label={t("traffic>rateOf", { id })}
          className="w-20 rounded-card border border-line bg-canvas px-1.5 py-0.5 text-text"
          onChange={(event) => setRateText(event.currentTarget.value)}
          onBlur={submitRate}
          onKeyDown={(event) => event.key === "Enter" && submitRate()}
          data-testid="traffic-rate"
        />
      </label>
      <Button
        aria-label={t("traffic>stop", { id })}
        variant="secondary"
        onClick={() => act({ type: "traffic/stop", id })}
        data-testid="traffic-stop"
      >
        {t("traffic>stop", { id })}
      </Button>
    </>
  )
}
