import { useId, useState, type FormEvent } from "react"
import { bodyLengthMax, methods, takesBody, type FlowSpec, type Method } from "../../../worker/protocol/traffic.ts"
import { applyFirstExample } from "../editor/load-example.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { offeredTarget, parseTarget } from "../actions/offered-traffic.ts"
import { sendTo, start } from "../actions/send-traffic.ts"
import { Button } from "../../widgets/button.tsx"

/** A button that sends requests to one of the user's Services or, if there is none, creates an example. */
export function Offer() {
  const t = useText()
  const target = useOffered()
  if (target === undefined) {
    return (
      <>
        <p className="max-w-[80ch] text-muted">{t("traffic>nowhere")}</p>
        <Button
          title={t("editor>applyHint")}
          variant="primary"
          onClick={() => void applyFirstExample()}
          data-testid="traffic-example"
        >
          {t("hint>apply")}
        </Button>
      </>
    )
  }
  return (
    <Button variant="primary" onClick={() => sendTo(target)} data-testid="traffic-offer">
      {t("traffic>offer", { target })}
    </Button>
  )
}

const useOffered = (): string | undefined => useWorld(({ resources }) => offeredTarget(resources))

/**
 * The form that starts a stream of simulated user requests (a flow). The engine validates it and reports errors in a
 * notice.
 */
export function NewFlow({ onStarted }: { readonly onStarted?: (id: string) => void }) {
  const t = useText()
  const hint = useId()
  const first = useOffered() ?? "web"
  const [target, setTarget] = useState("")
  const [rate, setRate] = useState("10")
  const [method, setMethod] = useState<Method>("GET")
  const [path, setPath] = useState("/")
  const [body, setBody] = useState("")
  const [from, setFrom] = useState<FlowSpec["from"]>("inside")
  const [keepAlive, setKeepAlive] = useState(false)
  const [failOn4xx, setFailOn4xx] = useState(true)
  const send = (event: FormEvent): void => {
    event.preventDefault()
    const id = start({
      ...parseTarget(target.trim() || first, path),
      ...(method !== "GET" && { method }),
      ...(takesBody(method) && body !== "" && { body }),
      rate: Number(rate),
      from,
      keepAlive,
      ...(failOn4xx && { failOn4xx }),
    })
    onStarted?.(id)
  }
  const field = "rounded-card border border-line bg-canvas px-1.5 py-0.5 text-text"
  return (
    <form
      aria-label={t("traffic>form")}
      className="flex flex-wrap items-center gap-x-3 gap-y-1 text-small text-muted"
      onSubmit={send}
    >
      <label className="flex items-center gap-1.5">
        {t("traffic>to")}
        <input
          value={target}
          placeholder={first}
          aria-describedby={hint}
          title={t("traffic>toHint")}
          className={`${field} w-48 font-mono`}
          onChange={(event) => setTarget(event.currentTarget.value)}
          data-testid="traffic-to"
        />
      </label>
      <span id={hint} className="sr-only">
        {t("traffic>toHint")}
      </span>
      <label className="flex items-center gap-1.5">
        {t("traffic>rate")}
        <input
          type="number"
          min={1}
          max={20_000}
          required
          value={rate}
          className={`${field} w-20`}
          onChange={(event) => setRate(event.currentTarget.value)}
        />
      </label>
      <div className="flex items-center gap-x-3">
        <label className="flex items-center gap-1.5">
          {t("traffic>method")}
          <select value={method} className={field} onChange={(event) => setMethod(event.currentTarget.value as Method)}>
            {methods.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </select>
        </label>
        <label className="flex items-center gap-1.5">
          {t("traffic>path")}
          <input
            value={path}
            required
            className={`${field} w-24 font-mono`}
            onChange={(event) => setPath(event.currentTarget.value)}
          />
        </label>
      </div>
      {takesBody(method) && (
        <label className="flex items-center gap-1.5">
          {t("traffic>body")}
          <input
            value={body}
            maxLength={bodyLengthMax}
            placeholder={t("traffic>bodyHint")}
            autoCapitalize="off"
            spellCheck={false}
            className={`${field} w-48 font-mono`}
            onChange={(event) => setBody(event.currentTarget.value)}
          />
        </label>
      )}
      <label className="flex items-center gap-1.5">
        {t("traffic>from")}
        <select
          value={from}
          className={field}
          onChange={(event) => setFrom(event.currentTarget.value as FlowSpec["from"])}
        >
          {(["inside", "outside"] as const).map((each) => (
            <option key={each} value={each}>
              {t(`traffic>where>${each}`)}
            </option>
          ))}
        </select>
      </label>
      <label className="flex items-center gap-1.5" title={t("traffic>keepAliveHint")}>
        <input type="checkbox" checked={keepAlive} onChange={(event) => setKeepAlive(event.currentTarget.checked)} />
        {t("traffic>keepAlive")}
      </label>
      <label className="flex items-center gap-1.5">
        <input type="checkbox" checked={failOn4xx} onChange={(event) => setFailOn4xx(event.currentTarget.checked)} />
        {t("traffic>failOn4xx")}
      </label>
      <Button type="submit" variant="secondary" data-testid="traffic-send">
        {t("traffic>start")}
      </Button>
    </form>
  )
}
