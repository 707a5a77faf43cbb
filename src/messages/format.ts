import i18next, { type TOptions } from "i18next"
import type { Phrase } from "../teaching/diagnosis/phrases.ts"
import type { Message } from "../teaching/why/message.ts"
import type { en } from "./en.ts"

type Leaves<T, Prefix extends string = ""> = {
  [K in keyof T & string]: T[K] extends string ? `${Prefix}${WithoutNumber<K>}` : Leaves<T[K], `${Prefix}${K}>`>
}[keyof T & string]

/**
 * Strips i18next's plural suffixes `_one` and `_other` from a key. Callers use the key without them, and `count`
 * selects the form.
 */
type WithoutNumber<K extends string> = K extends `${infer Base}_${"one" | "other"}` ? Base : K

/**
 * A key of the message catalogue. Levels are separated by `>`, because keys themselves can contain slashes
 * ("pod/created") and dots.
 */
export type MessageKey = Leaves<typeof en>

export type Text = (message: MessageKey, values?: TOptions) => string

/** Caches the messages that take no values, because React components look them up on every render. */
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
    // i18next must not escape values, because React escapes text itself.
    interpolation: { escapeValue: false },
    missingInterpolationHandler: () => "",
  })
}

/** Adds the messages of code that is loaded on demand under the key `name`, and returns their translation function. */
export function addMessages<Texts extends object>(
  name: string,
  texts: Texts,
): (message: Leaves<Texts>, values?: TOptions) => string {
  i18next.addResourceBundle("en", "translation", { [name]: texts })
  return (message, values) => textOf(`${name}>${message as string}`, values)
}

/** Switches to a language. Keys that `texts` lacks stay English. */
export function setLanguage(language: string, texts: Readonly<Record<string, string>>): void {
  plainTexts.clear()
  i18next.addResources(language, "translation", texts)
  void i18next.changeLanguage(language)
}

const translate = i18next.t.bind(i18next) as unknown as Text

/** The text of a message, with its values filled in. */
export const translateMessage: Text = (message, values) => {
  if (values) return translate(message, values)
  const text = plainTexts.get(message) ?? translate(message)
  plainTexts.set(message, text)
  return text
}

/**
 * Formats a line of the event log. `what` is its text, and `who` is the component that it is attributed to, or "". If
 * the line has no text of its own and `say` is not a known key, the text is that key followed by the values.
 */
export function formatLine({ say, about, template }: Phrase): {
  readonly who: string
  readonly what: string
} {
  const t = translateMessage as (key: string, values?: TOptions) => string
  const values = Object.fromEntries(Object.entries(about).map(([name, value]) => [name, toTimeOfDay(value)]))
  const whoKey = about["actor"] === "lesson" ? "app>lessonActor" : `noticed>${say}`
  const who = i18next.exists(whoKey, values) ? t(whoKey, values) : ""
  const isKnown = template !== undefined || i18next.exists(`line>${say}`, values)
  const what = isKnown
    ? t(`line>${say}`, { ...values, defaultValue: template })
    : [say, ...Object.values(values)].join(" ")
  return { who, what }
}

/** Shortens a timestamp to its time of day, as the cluster's clock shows it. */
const toTimeOfDay = (value: string | number): string | number =>
  typeof value === "string" && /^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(value) ? value.slice(11, 19) : value

/**
 * Formats a line of the event log as one string. It starts with the component or user that the line is attributed to,
 * if there is one.
 */
export function lineText(line: Phrase & Partial<Pick<Message, "tone">>): string {
  const { who, what } = formatLine(line)
  if (who === "") return what
  return line.tone === "learner" ? `${who} ${what}` : `${who}: ${what}`
}

/**
 * Like `translateMessage`, but for a key that the simulation supplies at run time, such as "why>here", and that
 * therefore cannot be type-checked.
 */
export const textOf = (key: string, values?: TOptions): string =>
  (translateMessage as (name: string, values?: TOptions) => string)(key, values)
