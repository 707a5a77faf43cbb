// An experiment's chosen values in a URL, such as `#period=2&probe=true`.
import { valueNamed, type Setting, type SettingValues } from "../../../worker/protocol/experiment.ts"

/** Leaves out the settings that have their first value. */
export function fragmentOf(settings: readonly Setting[], values: SettingValues): string {
  const changed = settings.filter(({ name, initial }) => values[name] !== initial)
  return String(new URLSearchParams(changed.map(({ name }) => [name, String(values[name])])))
}

/** A setting gets its first value if the fragment has none that it offers. */
export function valuesIn(settings: readonly Setting[], fragment: string): SettingValues {
  const parameters = new URLSearchParams(fragment.replace(/^#/, ""))
  return Object.fromEntries(
    settings.map(({ name, values, initial }) => [name, valueNamed(values, parameters.get(name)) ?? initial]),
  )
}
