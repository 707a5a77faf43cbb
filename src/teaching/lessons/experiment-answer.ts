// The values with which a learner met an experiment's goals, as progress and recordings store them: "surge=3 sleep=5".
import { fingerprint } from "../../core/base/hash.ts"
import type { SettingValue, SettingValues } from "../../world/scenarios/script/experiment.ts"
import { findValue } from "../../world/scenarios/script/setting-value.ts"
import type { ExperimentStep } from "./contract.ts"

type Settings = Pick<ExperimentStep, "settings">

/** An answer has at most 100 characters, for up to four settings. */
const wordMax = 24

function wordOf(name: string, value: SettingValue): string {
  const word = `${name}=${value}`
  return word.length <= wordMax && /^[!-~]+$/.test(word) ? word : fingerprint(word, 1).slice(0, wordMax)
}

export const writeAnswer = ({ settings }: Settings, values: SettingValues): string =>
  settings.map(({ name, initial }) => wordOf(name, values[name] ?? initial)).join(" ")

/** Undefined if the answer has a value that the experiment does not offer. */
export function readAnswer({ settings }: Settings, answer: string): SettingValues | undefined {
  const words = answer.split(" ")
  const chosen = settings.flatMap(({ name, values }) => {
    const value = findValue(values, (each) => words.includes(wordOf(name, each)))
    return value === undefined ? [] : [[name, value] as const]
  })
  return chosen.length === words.length ? Object.fromEntries(chosen) : undefined
}
