// Turns any link from Share into the options of an embed.
import { queryOfLink, sourceOfLink } from "../../worker/protocol/embed-link.ts"
import { extraTimeParameter } from "../navigation/extra-time-parameter.ts"
import { decodeExperiment, decodeScenario, type LinkedExperiment } from "../navigation/read-scenario-link.ts"
import { linkedScenario, scenarioFragment } from "../navigation/scenario-link.ts"

export interface LinkedContent {
  /** Set only for a link to a cluster, or one that is not recognized. */
  readonly link?: string | undefined
  readonly lesson?: string | undefined
  /** A scenario's name or text. The name `_link` stands for a damaged link. */
  readonly scenario?: string | undefined
  readonly source?: string | undefined
  readonly extraTime?: string | undefined
  readonly example?: { readonly name: string; readonly applies: boolean }
  readonly experiment?: LinkedExperiment
}

export function contentOfLink(link: string): LinkedContent {
  const query = queryOfLink(link)
  const parameter = (name: string): string | undefined => query.get(name) ?? undefined
  const extraTime = parameter(extraTimeParameter)
  const [, data] = link.replaceAll(/\s/g, "").split(scenarioFragment)
  if (data !== undefined) {
    const experiment = decodeExperiment(data)
    return experiment ? { experiment } : { scenario: decodeScenario(data) ?? linkedScenario, extraTime }
  }
  const [lesson, scenario, example] = ["lesson", "scenario", "example"].map(parameter)
  if (/#./.test(link) || (lesson ?? scenario ?? example) === undefined) return { link }
  if (example !== undefined) return { example: { name: example, applies: query.has("apply") } }
  return { lesson, scenario, source: sourceOfLink(link), extraTime }
}
