import { useState } from "react"
import type { Look, RequestView } from "../../../../worker/protocol/diagram.ts"
import { lineText } from "../../../../messages/format.ts"
import { useText } from "../../../widgets/text.ts"
import { timeText } from "../../../cluster/engine/time-text.ts"
import { keepInView } from "../canvas/with-tables.tsx"
import { Status } from "../status.tsx"
import { Panel } from "./tables.tsx"

const looks: Readonly<Record<RequestView["stages"][number]["outcome"], Look | "none">> = {
  passed: "ready",
  refused: "failed",
  skipped: "none",
  unreached: "none",
}

/** One API request's way through authentication, authorization, admission and validation. */
export function RequestTable({ requests }: { readonly requests: readonly RequestView[] }) {
  const t = useText()
  const [chosen, choose] = useState("")
  const latest = requests[0]
  if (!latest) return null
  // A refusal matters more than the reads that kubectl or the learner made just after it.
  const notable = requests.find(({ refused, verb }) => refused || !["get", "list", "watch"].includes(verb)) ?? latest
  const request = requests.find(({ id }) => id === chosen) ?? notable
  const label = ({ at, verb, target, code }: RequestView): string => `${timeText(at)} ${verb} ${target}: ${code}`
  const chooser = (
    <select
      aria-label={t("views>request>choose")}
      value={request.id === chosen ? chosen : ""}
      className="w-0 min-w-40 flex-1 truncate rounded-card border border-line bg-canvas px-1.5 py-0.5 text-small"
      onChange={(event) => choose(event.currentTarget.value)}
    >
      <option value="">{t("views>request>latest", { request: label(notable) })}</option>
      {requests.map((each) => (
        <option key={each.id} value={each.id}>
          {label(each)} ({each.user})
        </option>
      ))}
    </select>
  )
  return (
    <Panel title={t("views>request>title")} control={chooser}>
      <tbody data-testid="request-stages">
        {request.stages.map(({ stage, outcome, reasons }) => (
          <tr
            key={`${request.id} ${stage}`}
            ref={outcome === "refused" ? keepInView : undefined}
            className={`align-top @max-[420px]:grid @max-[420px]:grid-cols-[1fr_auto] ${outcome === "refused" ? "bg-problem-fill" : ""}`}
            data-stage={stage}
            data-outcome={outcome}
            data-named={outcome === "refused" ? stage : undefined}
          >
            <th scope="row" className="whitespace-nowrap">
              {t(`views>request>stage>${stage}`)}
            </th>
            <td className="whitespace-nowrap">
              <Status look={looks[outcome]}>{t(`views>request>outcome>${outcome}`)}</Status>
            </td>
            <td className="w-full [overflow-wrap:anywhere] @max-[420px]:col-span-2 @max-[420px]:border-t-0!">
              {reasons.map(lineText).map((line) => (
                <p
                  key={line}
                  title={line}
                  className={request.refused && outcome !== "refused" ? "line-clamp-1 text-muted" : "line-clamp-6"}
                >
                  {line}
                </p>
              ))}
            </td>
          </tr>
        ))}
      </tbody>
    </Panel>
  )
}
