// Decodes the scenario or experiment in a link. Only links of 0.6.0 and earlier lack a profile, and they keep the first.
import { inflateSync, strFromU8, strToU8 } from "fflate"
import { fromBase64Url } from "../../core/base/base64.ts"
import { isObject } from "../../core/base/json.ts"
import { pinFiles, pinScenario } from "../../teaching/lessons/pin-profile.ts"
import type { ExperimentSource, SettingValues } from "../../worker/protocol/experiment.ts"
import { firstProfile, profileToPin } from "../../worker/protocol/time.ts"
import { checksumLength, checksumOf, editParameter, linkDataMax } from "./scenario-link-data.ts"

/** Undefined if the data is damaged. Punctuation that a link picks up at its end in a message is ignored. */
function textIn(link: string): string | undefined {
  const data = /^[\w-]*/.exec(link)?.[0] ?? ""
  const bytes = data.length > linkDataMax ? undefined : fromBase64Url(data.slice(checksumLength))
  try {
    const text = bytes && strFromU8(inflateSync(strToU8(bytes, true)))
    return text && data.startsWith(checksumOf(text)) ? text : undefined
  } catch {
    return undefined
  }
}

/** Undefined if the link is damaged. */
export function decodeScenario(data: string): string | undefined {
  const text = textIn(data)
  return text && pinScenario(text, firstProfile)
}

export interface LinkedExperiment {
  readonly source: ExperimentSource
  /** As text, and not yet validated. */
  readonly values: SettingValues
  readonly isCopy: boolean
}

/** Undefined if the link is damaged, or has an ordinary scenario. */
export function decodeExperiment(data: string): LinkedExperiment | undefined {
  const source = sourceIn(textIn(data) ?? "")
  const parameters = new URLSearchParams(data.replace(/^[\w-]*/, "").replace(/[\s.,;:!?)\]>"']{1,9}$/, ""))
  return source && { source, values: Object.fromEntries(parameters), isCopy: parameters.has(editParameter) }
}

interface SourceInLink extends ExperimentSource {
  readonly defaultProfile?: unknown
}

function sourceIn(text: string): ExperimentSource | undefined {
  try {
    const { file, files, defaultProfile } = JSON.parse(text) as SourceInLink
    const hasTexts = isObject(files) && Object.values(files).every((each) => typeof each === "string")
    if (!hasTexts || typeof file !== "string" || !Object.hasOwn(files, file)) return undefined
    const profile = profileToPin(typeof defaultProfile === "number" ? defaultProfile : undefined)
    return { file, files: profile === undefined ? files : pinFiles(files, profile) }
  } catch {
    return undefined
  }
}
