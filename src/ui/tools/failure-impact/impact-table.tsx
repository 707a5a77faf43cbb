import { ChevronRight } from "lucide-react"
import { useEffect, useRef, useState } from "react"
import { capabilities, type Finding, type FailureImpact } from "../../../worker/protocol/failure-impact.ts"
import { measureFailureImpact } from "../../cluster/engine/connection.ts"
import { useText } from "../../widgets/text.ts"
import { StatusShape } from "../../widgets/shape.tsx"
import { statusOfResult } from "./status.ts"
import { Button } from "../../widgets/button.tsx"

/**
 * A table of what still works while each component is down, filled in as the tests run. If `only` names a component,
 * just that one is tested, without waiting for a button press.
 */
export function ImpactTable({ only }: { readonly only?: string }) {
  const t = useText()
  const { rows, state, begin, stop } = useImpactRows(only)
  if (only !== undefined && state === "done" && rows.length === 0) return null
  if (state === "none")
    return (
      <Button
        title={t("surveyed>eachHint")}
        variant="primary"
        className="mt-4"
        onClick={begin}
        data-testid="survey-parts"
      >
        {t("surveyed>each")}
      </Button>
    )
  return (
    <div className={only === undefined ? "mt-4" : "mb-5"}>
      <table
        className="w-full border-collapse"
        data-testid={only === undefined ? "survey-table" : "survey-part"}
        aria-busy={state === "trying"}
      >
        <thead>
          <tr className="text-left text-small text-muted">
            <th scope="col" className="pr-2 pb-1 align-bottom font-normal">
              {t("surveyed>away")}
            </th>
            {capabilities.map((ability) => (
              <th
                key={ability}
                scope="col"
                className="w-[10%] pb-1 text-center align-bottom font-normal max-[560px]:w-8"
              >
                <span className="max-[560px]:[writing-mode:vertical-rl]">{t(`surveyed>name>${ability}`)}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={`${row.component?.name} ${row.component?.micros}`} row={row} opened={only !== undefined} />
          ))}
        </tbody>
      </table>
      {state === "trying" && (
        <p className="mt-2 flex items-center justify-between text-muted">
          {t("surveyed>trying")}
          <Button variant="secondary" onClick={stop}>
            {t("surveyed>stop")}
          </Button>
        </p>
      )}
    </div>
  )
}

/** A component and what works without it. Expanding the row shows the results of the tests that did not pass. */
function Row({ row: { component, findings }, opened }: { readonly row: FailureImpact; readonly opened: boolean }) {
  const t = useText()
  const [open, setOpen] = useState(opened)
  if (!component) return null
  const missed = capabilities.filter((ability) => findings[ability].works !== "yes")
  const { name, host, how, micros } = component
  const where = [
    t(`surveyed>how>${how}`),
    host === "" ? "" : t("surveyed>on", { host }),
    t("surveyed>after", { seconds: micros / 1_000_000 }),
  ]
    .filter((word) => word !== "")
    .join(" ")
  return (
    <>
      <tr className="border-t border-line">
        <th scope="row" className="py-1.5 pr-2 text-left font-normal">
          <button
            type="button"
            aria-expanded={open}
            className="flex items-baseline gap-1.5 rounded text-left hover:underline"
            onClick={() => setOpen(!open)}
          >
            <ChevronRight
              size={12}
              aria-hidden="true"
              className={`shrink-0 self-center text-muted ${open ? "rotate-90" : ""}`}
            />
            <span>
              <span className="font-medium">{name}</span> <span className="text-small text-muted">{where}</span>
            </span>
          </button>
        </th>
        {capabilities.map((ability) => (
          <td key={ability} className="text-center align-middle">
            <Cell finding={findings[ability]} />
          </td>
        ))}
      </tr>
      {open && (
        <tr>
          <td colSpan={capabilities.length + 1} className="pb-2 pl-[18px] text-small text-muted">
            <ul className="grid gap-0.5">
              {missed.length === 0 && <li>{t("surveyed>goesOn")}</li>}
              {missed.map((ability) => (
                <li key={ability} className="break-words">
                  {t(`surveyed>found>${findings[ability].say}`, findings[ability].about)}
                </li>
              ))}
            </ul>
          </td>
        </tr>
      )}
    </>
  )
}

function Cell({ finding: { works, say, about } }: { readonly finding: Finding }) {
  const t = useText()
  return (
    <span className="inline-block" title={t(`surveyed>found>${say}`, about)}>
      <StatusShape status={statusOfResult[works]} />
      <span className="sr-only">{t(`surveyed>works>${works}`)}</span>
    </span>
  )
}

/** Requests the rows one at a time, until stopped or unmounted. */
function useImpactRows(only: string | undefined): {
  readonly rows: readonly FailureImpact[]
  readonly state: "none" | "trying" | "done"
  readonly begin: () => void
  readonly stop: () => void
} {
  const [rows, setRows] = useState<readonly FailureImpact[]>([])
  const [state, setState] = useState<"none" | "trying" | "done">(only === undefined ? "none" : "trying")
  const isActive = useRef(false)
  const stop = (): void => {
    if (isActive.current) void measureFailureImpact("none")
    isActive.current = false
    setState("done")
  }
  const begin = async (): Promise<void> => {
    isActive.current = true
    setState("trying")
    for (
      let response = await measureFailureImpact("first", only === undefined ? {} : { component: only });
      isActive.current && response?.impact;
      response = only === undefined ? await measureFailureImpact("next") : undefined
    ) {
      const { impact: row } = response
      setRows((before) => [...before, row])
    }
    isActive.current = false
    setState("done")
  }
  useEffect(() => {
    if (only !== undefined) void begin()
    return () => {
      if (isActive.current) void measureFailureImpact("none")
      isActive.current = false
    }
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- runs once, on mount
  }, [])
  return { rows, state, begin: () => void begin(), stop }
}
