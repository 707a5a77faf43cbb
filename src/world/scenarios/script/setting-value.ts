// The values of an experiment's settings, as links, answers and flags name them.
import { fraction, wholeNumber } from "../../../core/api/yaml-numbers.ts"

export type SettingValue = string | number | boolean

/** The number that YAML reads where a text has no quotes. */
export const meaningOf = (text: string): number | undefined =>
  /^[-+.\d]/.test(text) ? (wholeNumber(text) ?? fraction(text)) : undefined

/**
 * The value that `matches` accepts as it is or, failing that, by its meaning. Releases up to 0.5.0 stored the choice
 * 1.30 as 1.3.
 */
export const findValue = (
  values: readonly SettingValue[],
  matches: (value: SettingValue) => boolean,
): SettingValue | undefined =>
  values.find(matches) ?? values.find((value) => typeof value === "string" && matches(meaningOf(value) ?? value))

export const valueNamed = (
  values: readonly SettingValue[],
  name: string | null | undefined,
): SettingValue | undefined => findValue(values, (value) => String(value) === name)
