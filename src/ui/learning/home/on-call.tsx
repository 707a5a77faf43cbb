import { Siren } from "lucide-react"
import { useEffect, useRef, useState, type ReactNode } from "react"
import { seconds } from "../../../core/base/time.ts"
import { codeInName, levels, type Level } from "../../../teaching/practice/incidents/code.ts"
import { families, type Family } from "../../../teaching/practice/incidents/families.ts"
import { useProgress } from "../course/progress.ts"
import { startNewIncident, usePreloadedIncident } from "../scenario/runner/next-incident.ts"
import { useIsInView } from "../../platform/use-is-in-view.ts"
import { useText } from "../../widgets/text.ts"
import { spanText } from "../../platform/time.ts"
import { pastIncidents, type PastIncident } from "../practice/generate-incident.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"

const select = "min-w-0 rounded-card border border-line-strong bg-canvas px-1.5 py-1 text-text"

/** The offer of generated incidents, and the learner's record. */
export function OnCall(): ReactNode {
  const t = useText()
  const [level, setLevel] = useState<Level>(1)
  const [family, setFamily] = useState<Family>()
  const section = useRef<HTMLElement>(null)
  usePreloadedIncident(useIsInView(section) ? level : undefined, family)
  return (
    <section ref={section} className="grid gap-2 rounded-lg border border-line p-3 text-small" data-testid="on-call">
      <h3 className="text-[14px] font-semibold">{t("incident>title")}</h3>
      <p className="text-muted">{t("incident>about")}</p>
      <div className="grid grid-cols-[auto_1fr] items-center gap-x-2 gap-y-1.5 text-muted">
        <label className="contents">
          {t("incident>level")}
          <select className={select} value={level} onChange={(event) => setLevel(Number(event.target.value) as Level)}>
            {levels.map((each) => (
              <option key={each} value={each}>
                {t(`incident>level${each}`)}
              </option>
            ))}
          </select>
        </label>
        <label className="contents">
          {t("incident>topic")}
          <select
            className={select}
            value={family ?? ""}
            onChange={(event) => setFamily(families.find((each) => each === event.target.value))}
          >
            <option value="">{t("incident>anyTopic")}</option>
            {families.map((each) => (
              <option key={each} value={each}>
                {t(`incident>family>${each}`)}
              </option>
            ))}
          </select>
        </label>
      </div>
      <ButtonRow>
        <Button icon={Siren} variant="secondary" onClick={() => startNewIncident(level, family)}>
          {t("incident>start")}
        </Button>
      </ButtonRow>
      <IncidentRecord />
    </section>
  )
}

function IncidentRecord(): ReactNode {
  const t = useText()
  const scenarios = useProgress((state) => state.scenarios)
  const [isOpen, setOpen] = useState(false)
  const results = Object.entries(scenarios).flatMap(([name, result]) => (codeInName(name) ? [result] : []))
  if (results.length === 0) return null
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary className="cursor-pointer text-muted hover:text-text">
        {t("incident>record>summary", { solved: results.filter(({ passed }) => passed).length, all: results.length })}
      </summary>
      {isOpen && <FamilyTable key={results.length} />}
    </details>
  )
}

function FamilyTable(): ReactNode {
  const t = useText()
  const [past, setPast] = useState<readonly PastIncident[]>([])
  useEffect(() => void pastIncidents().then(setPast), [])
  return (
    <table className="mt-1.5 w-full text-left text-tiny tabular-nums wrap-normal">
      <thead className="text-muted">
        <tr>
          <th className="font-medium">{t("incident>topic")}</th>
          <th className="px-1.5 font-medium">{t("incident>record>solved")}</th>
          <th className="font-medium">{t("incident>record>time")}</th>
        </tr>
      </thead>
      <tbody>
        {families.map((family) => {
          const met = past.filter(({ plan }) => plan.causes.some((cause) => cause.family === family))
          const solved = met.filter(({ result }) => result.passed)
          const times = solved.flatMap(({ result }) => result.seconds ?? []).toSorted((a, b) => a - b)
          const median = times[Math.floor(times.length / 2)]
          return (
            <tr key={family} className="border-t border-line">
              <th className="py-1 font-normal">{t(`incident>family>${family}`)}</th>
              <td className="px-1.5">
                {met.length > 0 && t("incident>record>count", { solved: solved.length, all: met.length })}
              </td>
              <td>{median !== undefined && spanText(t, seconds(median))}</td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
