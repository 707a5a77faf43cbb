import type { ReactNode } from "react"
import { seconds } from "../../../../core/base/time.ts"
import type { AlertList, AlertRow, AlertRuleRow, NotificationRow } from "../../../../worker/protocol/metrics.ts"
import { askObject } from "../../../tools/actions/ask-why.ts"
import { useText } from "../../../widgets/text.ts"
import { ageText } from "../../../platform/time.ts"
import { WhyButton } from "../../../tools/why/why-button.tsx"
import { statusIcon } from "../../../widgets/status-icon.tsx"
import { chooseDisplay } from "../direction.ts"
import { t } from "./text.ts"
import { useCan } from "../../../cluster/engine/policy.ts"
import { timeText } from "../../../cluster/engine/time-text.ts"

const linkStyle = "min-h-6 shrink-0 rounded px-1 text-small text-accent hover:bg-hover"
const showQuery = (query: string): void => chooseDisplay({ metrics: "query", query })

/** The active alerts, what Alertmanager has sent, and the other rules. */
export function AlertsTab({ rules, rejected, notifications }: AlertList): ReactNode {
  const active = rules.filter(({ alerts, error }) => alerts.length > 0 || error !== "")
  const shown = rules.filter((rule) => active.includes(rule) || rule.notes.length > 0)
  const inactive = rules.filter((rule) => !shown.includes(rule))
  return (
    <div className="grid grid-cols-1 gap-2 px-3 pt-1 pb-2" data-testid="alerts">
      {rejected.map(({ id, error }) => (
        <p key={id} className="rounded-card bg-(--problem-fill) px-2.5 py-1.5 wrap-anywhere text-(--problem)">
          {t("alert>rejected", { id, error })}
        </p>
      ))}
      {active.length === 0 && (
        <p className="flex items-center gap-1.5">
          {statusIcon("ready")} {t("alert>none")}
        </p>
      )}
      {shown.map((rule) => (
        <ActiveRule key={rule.key} rule={rule} />
      ))}
      {notifications ? (
        <Notifications notifications={notifications} />
      ) : (
        <p className="text-muted">{t("alert>noAlertmanager")}</p>
      )}
      <details open={active.length === 0} hidden={inactive.length === 0}>
        <summary className="cursor-pointer leading-6 text-muted">
          {t("alert>inactive", { count: inactive.length })}
        </summary>
        {inactive.map(({ key, name, query }) => (
          <button
            key={key}
            type="button"
            translate="no"
            title={query}
            className="mt-1 mr-1 min-h-6 rounded bg-surface px-1.5 text-small text-muted hover:bg-hover"
            onClick={() => showQuery(query)}
          >
            {name}
          </button>
        ))}
      </details>
    </div>
  )
}

function ActiveRule({ rule }: { readonly rule: AlertRuleRow }): ReactNode {
  const { name, query, error, notes, alerts, alertCount, forSeconds } = rule
  return (
    <section className="rounded-card border border-line px-2.5 py-1" data-alert={name}>
      <div className="flex items-center justify-between gap-2">
        <h3 translate="no" className="font-semibold wrap-anywhere">
          {name}
        </h3>
        <button type="button" title={query} className={linkStyle} onClick={() => showQuery(query)}>
          {t("alert>query")}
        </button>
      </div>
      {error && <p className="wrap-anywhere text-(--problem)">{t("alert>failed", { error })}</p>}
      {notes.map((note) => (
        <p key={note} className="wrap-anywhere text-muted">
          {note}
        </p>
      ))}
      {alerts.map((alert) => (
        <Alert key={alert.labels} alert={alert} forSeconds={forSeconds} />
      ))}
      {alertCount > alerts.length && <p className="text-muted">{t("more", { count: alertCount - alerts.length })}</p>}
    </section>
  )
}

function Alert({ alert, forSeconds }: { readonly alert: AlertRow; readonly forSeconds: number }): ReactNode {
  const pageText = useText()
  const { state, muted, summary, labels, activeAt, subject, workload } = alert
  const canAskWhy = useCan("askWhy")
  const timing = [
    t("alert>since", { time: timeText(activeAt) }),
    ...(state === "pending" ? [t("alert>firesAfter", { span: ageText(seconds(forSeconds)) })] : []),
  ]
  return (
    <div className="flex flex-wrap items-start gap-x-2 py-1">
      <span className="flex w-20 items-center gap-1.5 font-medium">
        {statusIcon(state === "firing" ? "failed" : "notReady")}
        {t(`alert>${state}`)}
      </span>
      <div className="min-w-52 flex-1 wrap-anywhere">
        <p>
          {muted && <strong className="mr-2 rounded bg-track px-1.5 font-medium">{t(`alert>${muted}`)}</strong>}
          {summary}
        </p>
        <p className="text-small text-muted">
          <code translate="no">{labels}</code> · {timing.join(", ")}
        </p>
      </div>
      <button type="button" className={linkStyle} onClick={() => chooseDisplay({ metrics: "workloads", workload })}>
        {t("alert>graphs")}
      </button>
      {subject !== undefined && canAskWhy && (
        <WhyButton
          className="min-h-6"
          of={pageText("why>ask>object", { name: subject.split("/").at(-1) })}
          onAsk={() => askObject(subject)}
        />
      )}
    </div>
  )
}

function Notifications({ notifications }: { readonly notifications: readonly NotificationRow[] }): ReactNode {
  if (notifications.length === 0) return null
  return (
    <section data-testid="notifications">
      <h3 className="font-medium">{t("alert>notifications")}</h3>
      {notifications.map(({ at, receiver, integration, group, firing, resolved, outcome, error }) => (
        <p key={`${at} ${receiver} ${integration} ${group}`} className="py-0.5 text-small wrap-anywhere">
          <span className="mr-2 text-muted tabular-nums">{timeText(at)}</span>
          {t("alert>notification", { receiver, firing, resolved })}
          <code translate="no" className="mx-2 text-muted">
            {group}
          </code>
          <span className={error ? "text-(--problem)" : "text-muted"}>
            {t(`alert>outcome>${outcome}`, { integration, error })}
          </span>
        </p>
      ))}
    </section>
  )
}
