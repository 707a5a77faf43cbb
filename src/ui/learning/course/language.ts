// The reader's language. It is settled before the first render, so choosing another reloads the page.
import { bestLanguage, languageAttributes, undetermined } from "../../../core/base/language.ts"
import { setLanguage } from "../../../messages/format.ts"
import { messagesPath } from "../../../teaching/lessons/content.ts"
import type { SiteMessages } from "../../../teaching/lessons/contract.ts"
import { loadDataScript } from "../../platform/data-script.ts"
import { siteUrl } from "../../platform/site-url.ts"
import { storage } from "../../platform/storage.ts"

const storageKey = "language"
const parameter = "lang"

let requested = "en"
let messages: SiteMessages | undefined

/** Each lesson is shown in the language that comes closest to this one. */
export const requestedLanguage = (): string => requested

/** The lists that `orrery build` writes into the page. */
const listed = (name: "lessonLanguages" | "messageLanguages"): readonly string[] =>
  document.documentElement.dataset[name]?.match(/\S+/g) ?? []

/** The languages that the site's course has translated the interface into. */
export const interfaceLanguages = (): readonly string[] => listed("messageLanguages")

/** The language of the address, or the one that the reader chose, or the browser's first that the site has. */
function preferredLanguage(): string {
  const offered = [...listed("lessonLanguages"), ...interfaceLanguages()].map((tag) =>
    tag === undetermined ? "en" : tag,
  )
  const ofBrowser = offered.length > 1 ? navigator.languages.find((tag) => bestLanguage(tag, offered)) : undefined
  return (
    new URLSearchParams(location.search).get(parameter) ??
    storage.getItem(storageKey) ??
    ofBrowser ??
    navigator.language
  )
}

/** Loads the site's messages in the reader's language. If that fails, the interface stays English. */
export async function loadLanguage(language = preferredLanguage()): Promise<void> {
  requested = language
  const best = bestLanguage(language, interfaceLanguages())
  if (best !== undefined) messages = await loadDataScript<SiteMessages>(siteUrl(messagesPath(best)))
}

/** Switches the interface to the messages that were loaded. */
export function applyLanguage(): void {
  if (!messages || Object.keys(messages.interface).length === 0) return
  setLanguage(messages.language, messages.interface)
  Object.assign(document.documentElement, languageAttributes(messages.language))
}

/** Translates a title or summary of the course's index. */
export const headingText = (text: string): string =>
  messages && Object.hasOwn(messages.course, text) ? (messages.course[text] ?? text) : text

/** Stores the choice, and returns the address at which the page loads in that language. */
export function chooseLanguage(language: string): URL {
  const url = new URL(location.href)
  const isStored = storage.setItem(storageKey, language)
  if (!isStored || url.searchParams.has(parameter)) url.searchParams.set(parameter, language)
  return url
}
