// What a script says about how the learner is called in. The page shows it while the past is simulated.
import type { WrittenScript } from "../script/written.ts"

const quotedIn = (condition: string): readonly string[] => condition.split(/['"]/)

export const alertNamesOf = ({ alerts = [] }: WrittenScript): readonly string[] => alerts.map(({ name }) => name)

/** The names that `openWhen` mentions, and those that the steps among them wait for. */
function awaitedNames({ timeline = [], openWhen = "" }: WrittenScript): ReadonlySet<string> {
  const names = new Set(quotedIn(openWhen))
  for (const name of names) {
    const { when = "", after = "" } = timeline.find((step) => step.name === name) ?? {}
    for (const earlier of [...quotedIn(when), after]) names.add(earlier)
  }
  return names
}

/** The alerts that the opening waits for. */
export function pagingAlertsOf(script: WrittenScript): readonly string[] {
  const awaited = awaitedNames(script)
  return alertNamesOf(script).filter((name) => awaited.has(name))
}

/** The message of the step that `openWhen` names. Undefined if there is none, or if its text depends on the run. */
export function reportOf({ timeline = [], openWhen = "" }: WrittenScript): string | undefined {
  const named = quotedIn(openWhen)
  const step = timeline.findLast(({ name }) => named.includes(name))
  const report = step?.do?.say ?? ""
  return report === "" || report.includes("{{") ? undefined : report
}
