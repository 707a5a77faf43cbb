// Encodes the scenario in a link (see `scenario-link.ts`). `read-scenario-link.ts` decodes it.
import { deflateSync, strFromU8, strToU8 } from "fflate"
import { base64Url } from "../../core/base/base64.ts"
import { fingerprint } from "../../core/base/hash.ts"
import type { ExperimentSource, SettingValues } from "../../worker/protocol/experiment.ts"
import { latestProfile } from "../../worker/protocol/time.ts"
import { linkedScenario, scenarioFragment } from "./scenario-link.ts"

/** The most characters of data, as for a link to a cluster. This also bounds what a link can expand to. */
export const linkDataMax = 16_000

/** Deflated text alone would not show that a link has lost its end. */
export const checksumOf = (text: string): string => fingerprint(text, 1).slice(0, checksumLength)
export const checksumLength = 6

export const encodeScenario = (text: string): string =>
  checksumOf(text) + base64Url(strFromU8(deflateSync(strToU8(text), { level: 9 }), true))

/** A link relative to the site's address, for a text that names its profile. Undefined if it is too large for one. */
export function scenarioLink(text: string, parameters: SettingValues = {}): string | undefined {
  const data = encodeScenario(text)
  const rest = new URLSearchParams(Object.entries(parameters).map(([name, value]) => [name, String(value)]))
  // A final full stop would be read as the end of a sentence.
  const fragment = [data, String(rest).replace(/\.$/, "%2E")].filter(Boolean).join("&")
  return data.length > linkDataMax ? undefined : `?scenario=${linkedScenario}${scenarioFragment}${fragment}`
}

/** An experiment's files stay apart, because a setting can choose among them. */
export const experimentLink = ({ file, files }: ExperimentSource, values: SettingValues): string | undefined =>
  scenarioLink(JSON.stringify({ file, files, defaultProfile: latestProfile }), values)

/** No setting can have this name. */
export const editParameter = "edit-copy"

/** Opens the experiment as a new draft in the builder. */
export const editCopyLink = (source: ExperimentSource): string | undefined =>
  experimentLink(source, { [editParameter]: 1 })
