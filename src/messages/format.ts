import i18next, { type TOptions } from "i18next"
import type { Message } from "../why/message.ts"
import type { en } from "./en.ts"

type Leaves<T, Prefix extends string = ""> = {
  [K in keyof T & string]: T[K] extends string ? `${Prefix}${WithoutNumber<K>}` : Leaves<T[K], `${Prefix}${K}>`>
}[keyof T & string]

/** Singular and plural forms share one key, and are selected by `count`. */
type WithoutNumber<K extends string> = K extends `${infer Base}_${"one" | "other"}` ? Base : K

/**
 * A key of the catalogue. Levels are separated by `>`, because engine keys contain slashes and hint keys contain dots.
 */
export type MessageKey = Leaves<typeof en>

export type Text = (message: MessageKey, values?: TOptions) => string

/** Caches messages without values, which components look up on every render. */
const plainTexts = new Map<string, string>()

/** Initializes i18next with these messages. Nothing is fetched, so they are available at once. */
export function initMessages(texts: object): void {
  plainTexts.clear()
  void i18next.init({
    lng: "en",
    fallbackLng: "en",
    resources: { en: { translation: texts } },
    keySeparator: ">",
    nsSeparator: false,
    initAsync: false,
    // React escapes text itself.
    interpolation: { escapeValue: false },
    missingInterpolationHandler: () => "",
  })
}

/** Switches to a language if it has a catalogue, and returns the language in use. */
export function setLanguage(language: string): string {
  plainTexts.clear()
  void i18next.changeLanguage(language)
  return i18next.resolvedLanguage ?? "en"
}

/** The requested language, even without a catalogue for it, since a lesson may have that translation. */
export const requestedLanguage = (): string => i18next.language.split("-")[0] ?? "en"

const translate = i18next.t.bind(i18next) as unknown as Text

/** The text of a message, with its values filled in. */
export const translateMessage: Text = (message, values) => {
  if (values) return translate(message, values)
  const text = plainTexts.get(message) ?? translate(message)
  plainTexts.set(message, text)
  return text
}

/** Formats an event line, and names the component that it is attributed to, if any. An unknown key is shown as is. */
export function formatLine({ say, about }: Pick<Message, "say" | "about">): {
  readonly who: string
  readonly what: string
} {
  const t = translateMessage as (key: string, values?: TOptions) => string
  const values = Object.fromEntries(Object.entries(about).map(([name, value]) => [name, toTimeOfDay(value)]))
  const who = i18next.exists(`noticed>${say}`, values) ? t(`noticed>${say}`, values) : ""
  return {
    who,
    what: i18next.exists(`line>${say}`, values) ? t(`line>${say}`, values) : [say, ...Object.values(values)].join(" "),
  }
}

/** Shortens a timestamp to its time of day, as the cluster's clock shows it. */
const toTimeOfDay = (value: string | number): string | number =>
  typeof value === "string" && /^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(value) ? value.slice(11, 19) : value

/** Formats an event line and its attribution as one string. */
export function lineText(line: Pick<Message, "say" | "about" | "tone">): string {
  const { who, what } = formatLine(line)
  if (who === "") return what
  return line.tone === "learner" ? `${who} ${what}` : `${who}: ${what}`
}

/** Looks up a message by a key that the engine supplies, such as why>here. */
export const textOf = (key: string, values?: TOptions): string =>
  (translateMessage as (name: string, values?: TOptions) => string)(key, values)
