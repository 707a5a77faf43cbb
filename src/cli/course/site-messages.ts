// Reads and writes a course's messages.LANGUAGE.yaml: the headings of its index, and the interface's strings.
import { existsSync, readdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { isMap, isScalar, LineCounter, Pair, parseDocument, Scalar, YAMLMap, type Document } from "yaml"
import { readAuthorFile } from "../author-files.ts"
import { canonicalTag, languageTag } from "../../core/base/language.ts"
import { isNear, nearest } from "../../core/base/spelling.ts"
import { placeholderProblem, translatableMessages, withVariants } from "../../messages/translatable.ts"
import { messagesFile } from "../../teaching/lessons/content.ts"
import type { Catalog, MessagesRead } from "../../teaching/lessons/contract.ts"
import { headingsOf } from "../../teaching/lessons/translation/catalog.ts"
import { CliError } from "../errors.ts"

type Section = "course" | "interface"

/** The original text of each key. */
const originalsOf = (course: Catalog, language: string): Readonly<Record<Section, ReadonlyMap<string, string>>> => ({
  course: new Map(headingsOf(course).map((text) => [text, text])),
  interface: translatableMessages(new Intl.PluralRules(language).resolvedOptions().pluralCategories),
})

export function readLanguage(tag: string): string {
  try {
    if (languageTag.test(tag) && Intl.getCanonicalLocales(canonicalTag(tag)).length > 0) return canonicalTag(tag)
  } catch {
    // Reported below.
  }
  throw new CliError(`${tag} is not a language tag such as es, pt-BR or zh-CN`)
}

/** With the failsafe schema, every value is text, including the Spanish "No". */
function parse(path: string, lineCounter = new LineCounter()): Document {
  const source = existsSync(path) ? readAuthorFile(path) : ""
  const document = parseDocument(source, { schema: "failsafe", lineCounter, prettyErrors: false })
  const [error] = document.errors
  if (error) throw new CliError(`${path}:${lineCounter.linePos(error.pos[0]).line}: not valid YAML: ${error.message}`)
  if (document.contents && !isMap(document.contents))
    throw new CliError(`${path}:1: must be a mapping with course and interface`)
  return document
}

export function readSiteMessages(course: Catalog, directory: string): readonly MessagesRead[] {
  return readdirSync(directory).flatMap((name) => {
    const [, tag] = messagesFile.exec(name) ?? []
    return tag === undefined ? [] : [readMessages(course, join(directory, name), readLanguage(tag))]
  })
}

function readMessages(course: Catalog, path: string, language: string): MessagesRead {
  const lines = new LineCounter()
  const { contents } = parse(path, lines)
  const originals = originalsOf(course, language)
  const texts: Record<Section, Record<string, string>> = { course: {}, interface: {} }
  const problems: string[] = []
  const warnings: string[] = []
  const report = (key: unknown, message: string, list = problems): void => {
    const { line } = lines.linePos(isScalar(key) ? (key.range?.[0] ?? 0) : 0)
    list.push(`${path}:${line}: ${String(key)}: ${message}`)
  }
  const textIn = (node: unknown): string | undefined => (isScalar(node) ? String(node.source ?? "") : undefined)
  for (const { key: name, value: entries } of isMap(contents) ? contents.items : []) {
    const section = String(name)
    if (section !== "course" && section !== "interface") report(name, "is unknown; the file has course and interface")
    else if (isMap(entries))
      for (const { key, value } of entries.items) {
        const text = textIn(value)
        if (text?.trim() === "") continue
        const original = originals[section].get(String(key))
        if (original === undefined) {
          report(key, unknownKeyWarning(String(key), originals[section]), warnings)
          continue
        }
        const problem = text === undefined ? "must be text in quotes" : placeholderProblem(String(key), original, text)
        if (problem === undefined) texts[section][String(key)] = text ?? ""
        else report(key, problem)
      }
    else if (textIn(entries) !== "") report(name, "must be a mapping")
  }
  return {
    messages: { language, course: texts.course, interface: withVariants(texts.interface, originals.interface) },
    problems,
    warnings,
    summary: `${path}: ${Object.keys(texts.interface).length} of ${originals.interface.size} strings of the interface are translated`,
  }
}

function unknownKeyWarning(key: string, originals: ReadonlyMap<string, string>): string {
  const similar = originals.keys().filter((known) => isNear(key, known))
  const meant = nearest(key, similar)
  return `unknown key, so its text is not used. ${meant === undefined ? "You can delete it" : `Did you mean ${meant}?`}`
}

/** Creates the file for a language, or adds the keys that it lacks. Returns a line for the user. */
export function writeMessagesTemplate(course: Catalog, directory: string, language: string): string {
  const existing = readdirSync(directory).find((name) => canonicalTag(messagesFile.exec(name)?.[1] ?? "") === language)
  const path = join(directory, existing ?? `messages.${language}.yaml`)
  const document = parse(path)
  let added = 0
  for (const [section, originals] of Object.entries(originalsOf(course, language))) {
    const found = document.get(section)
    if (found && !isMap(found)) throw new CliError(`${path}: ${section} must be a mapping`)
    const entries = Object.assign(isMap(found) ? found : new YAMLMap(), { flow: false })
    const known = new Set(entries.items.map(({ key }) => String(key)))
    for (const [name, original] of originals) {
      if (known.has(name)) continue
      const key = Object.assign(new Scalar(name), name === original ? {} : { commentBefore: ` ${original}` })
      entries.items.push(new Pair(key, Object.assign(new Scalar(""), { type: Scalar.QUOTE_DOUBLE })))
      added++
    }
    document.set(section, entries)
  }
  writeFileSync(path, document.toString({ lineWidth: 0 }))
  return `Added ${added} texts to ${path}. Those that you leave empty are shown untranslated.`
}
