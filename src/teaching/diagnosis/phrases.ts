// The English text of a cause stands beside its rule, and travels with each instance. The page looks up only
// translations, so it needs none of the rules.
import { assert } from "../../core/base/assert.ts"

export type Values = Readonly<Record<string, string | number>>

export interface Phrase {
  /** Its key in the message catalogue. */
  readonly say: string
  readonly about: Values
  /** The English text with its placeholders, if the page's catalogue does not have it. */
  readonly template?: string | undefined
}

/** A string is Kubernetes' own text, such as a name or a field, which is never translated. */
export type Words = string | Phrase

/**
 * A text with placeholders such as `{{name}}`, or its variants. The value `context` chooses a variant by its name, and
 * `count` between `one` and `other`, as in `again_one`. Otherwise it is `default`.
 */
export type Text = string | Readonly<Record<string, string>>

const texts = new Map<string, string>()

/** The texts of the rules that have been loaded, by their full keys in the catalogue. */
export const definedTexts = (): ReadonlyMap<string, string> => texts

export function defineText(section: string, say: string, text: Text): (about: Values) => Phrase {
  const variants = typeof text === "string" ? { default: text } : text
  for (const [variant, english] of Object.entries(variants)) {
    const key = `${section}>${say}${variant === "default" ? "" : `_${variant}`}`
    assert((texts.get(key) ?? english) === english, `${key} has two texts`)
    texts.set(key, english)
  }
  return (about) => {
    const { context, count } = about
    const form = count === undefined ? "default" : count === 1 ? "one" : "other"
    const template = variants[`${context}_${form}`] ?? variants[`${context}`] ?? variants[form] ?? variants["default"]
    return { say, about, template }
  }
}

/** A few words for a card. Translations refer to `key`, so it must stay the same once it is released. */
export const cardText = (key: string, text: Text): ((about: Values) => Phrase) => defineText("views>fact", key, text)

/** A line of `messages/path.ts`. */
export const words = (key: string, about: Values = {}): Phrase => ({ say: `path/${key}`, about })

/** A reason's sentence alone. */
export const wordsOf = ({ say, about, template }: Phrase): Phrase => ({ say, about, template })

/** For text that is never translated. */
export const englishOf = ({ template = "", about }: Phrase): string =>
  template.replaceAll(/\{\{(\w+)\}\}/g, (_, name: string) => String(about[name] ?? ""))
