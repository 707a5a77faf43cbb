import { useState, type ReactNode } from "react"
import { requestOrigins, type RequestOrigin, type RequestsListed } from "../../../worker/protocol/request-path.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { showRequestPath } from "../../tools/actions/request-path.ts"
import { Result } from "./result.tsx"

interface Props {
  readonly listed: RequestsListed
  /** The text of a request that was asked for and not found. */
  readonly missing: string | undefined
  readonly isSearching: boolean
  readonly onSearch: () => void
}

const columns = ["time", "client", "request", "server", "result"] as const
const cell = "border-b border-line px-2 py-1 text-left"

export function RequestList({ listed, missing, isSearching, onSearch }: Props): ReactNode {
  const t = useText()
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const hasCommands = listed.requests.some(({ origin }) => origin === "command")
  const [chosenFilter, setFilter] = useState<RequestOrigin | "all">()
  const filter = chosenFilter ?? (hasCommands ? "command" : "all")
  // The rows stand still while the pointer or the focus is on them.
  const [held, hold] = useState<RequestsListed["requests"]>()
  const rows = (held ?? listed.requests).filter(({ origin }) => filter === "all" || origin === filter)
  const since = clockText(epoch, listed.since)
  const startHolding = (): void => hold(held ?? listed.requests)
  return (
    <div className="absolute inset-0 flex flex-col text-small" data-testid="request-list">
      <div className="flex flex-wrap items-center gap-1 px-2 py-1">
        <fieldset aria-label={t("requestPath>list>filter")} className="flex gap-0.5">
          {(["all", ...requestOrigins] as const).map((each) => (
            <button
              key={each}
              type="button"
              aria-pressed={each === filter}
              className="diagram-button aria-pressed:bg-hover aria-pressed:font-medium aria-pressed:text-text"
              onClick={() => setFilter(each)}
            >
              {t(`requestPath>origin>${each}`)}
            </button>
          ))}
        </fieldset>
        <output className="ml-auto text-muted">{t(`requestPath>list>${isSearching ? "searching" : "sampled"}`)}</output>
        {listed.since > 0 && (
          <button type="button" className="diagram-button" disabled={isSearching} onClick={onSearch}>
            {t("requestPath>list>earlier")}
          </button>
        )}
      </div>
      {!isSearching && (missing !== undefined || rows.length === 0) && (
        <p className="px-4 py-2 text-body">
          {t(`requestPath>list>${missing === undefined ? "empty" : "missing"}`, { since, text: missing })}
        </p>
      )}
      <div className="min-h-0 flex-1 overflow-auto px-2">
        <table aria-label={t("requestPath>list>title")} className="w-full" hidden={rows.length === 0}>
          <thead className="sticky top-0 bg-canvas text-muted">
            <tr>
              {columns.map((column) => (
                <th key={column} scope="col" className={`${cell} font-medium`}>
                  {t(`requestPath>list>${column}`)}
                </th>
              ))}
            </tr>
          </thead>
          {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- these only pause updates */}
          <tbody
            onPointerMove={startHolding}
            onPointerLeave={() => hold(undefined)}
            onFocus={startHolding}
            onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || hold(undefined)}
          >
            {rows.map((request) => (
              <tr key={request.id} className="hover:bg-hover">
                <td className={`${cell} text-muted tabular-nums`}>{clockText(epoch, request.at)}</td>
                <td className={cell}>
                  {request.origin === "probe"
                    ? t("requestPath>list>prober", { client: request.client })
                    : request.client}
                </td>
                <td className={cell}>
                  <button
                    translate="no"
                    type="button"
                    className="w-full text-left font-mono wrap-anywhere text-accent hover:underline"
                    onClick={() => showRequestPath({ id: request.id, at: request.at })}
                  >
                    {request.title}
                  </button>
                </td>
                <td className={cell}>{request.server}</td>
                <td className={cell}>
                  <Result request={request} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </div>
  )
}
