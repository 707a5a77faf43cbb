// Reads the Secrets that a text defines, also where the text is not valid YAML.
import { splitWords } from "../../commands/kubectl/words.ts"
import { readDocuments } from "../../core/api/yaml.ts"
import { listAt, nameOf, textAt } from "../../core/base/json-path.ts"
import { isObject, parseJson, type Json, type JsonObject } from "../../core/base/json.ts"
import { splitDocuments } from "../../core/base/yaml-split.ts"

const mentionsSecret = /kind\\*["']?: *\\*["']?[Ss]ecret|SecretList/
const hereDocument = /<<-? *["'\\]?([\w-]+)\b.*\n([^]*?)^\t*\1$/gm

export function secretsWrittenIn(text: string): readonly JsonObject[] {
  if (!mentionsSecret.test(text)) return secretsInCommands(text)
  const ofScripts = [...text.matchAll(hereDocument)].flatMap(([, , body = ""]) => secretsWrittenIn(body))
  const ofDocuments = splitDocuments(text.replaceAll(hereDocument, ""))
    .filter((document) => mentionsSecret.test(document.text))
    .flatMap((document) => {
      const [read] = readDocuments(document.text).documents
      const parsed = read && typeof read.value === "object" ? secretsUnder(read.value) : []
      // A parser keeps only the last of two equal keys.
      return parsed.length > 0 && !read?.duplicate ? parsed : [...parsed, ...secretsOnLines(document.text)]
    })
  return [...ofScripts, ...ofDocuments, ...secretsInCommands(text)]
}

const createSecret = /\bcreate +secret +(?:generic +)?([\w.-]*)((?:\\\n|.)*)/g
const patchSecret = /\bpatch +secrets?[ /]+([\w.-]+).{0,200}? (?:-p|--patch)[= ]*('[^']*'|"(?:\\.|[^"\\])*")/g

/** Also those of a command that has failed, and so made no Secret. */
function secretsInCommands(text: string): readonly JsonObject[] {
  const patches = [...text.matchAll(patchSecret)].flatMap(([, name = "", word = ""]) => {
    const patch = parseJson(splitWords(word)?.[0])
    return isObject(patch) ? [{ ...patch, metadata: { name } }] : []
  })
  const created = [...text.matchAll(createSecret)].flatMap(([, name = "", rest = ""]) =>
    [...rest.matchAll(/--from-lit\w*[= ]+((?:'[^']*'|"(?:\\.|[^"\\])*"|\$\([^)]*\)|\\.|[^\s;|&])+)/g)].map(
      ([, word = ""]) => {
        const [key = "", ...value] = (splitWords(word)?.join(" ") ?? word).split("=")
        return { metadata: { name }, stringData: { [key]: value.join("=") } }
      },
    ),
  )
  return [...patches, ...created]
}

/** Also those in lists, and the earlier versions that kubectl and other tools keep in annotations. */
function secretsUnder(value: Json | undefined): readonly JsonObject[] {
  if (typeof value === "string") return secretsWrittenIn(value)
  if (Array.isArray(value)) return (value as readonly Json[]).flatMap(secretsUnder)
  if (!isObject(value)) return []
  const kind = textAt(value, "kind").toLowerCase()
  const own = kind === "secret" ? [value] : kind === "secretlist" ? listAt(value, "items") : []
  return [...own.flatMap(withMisplacedData), ...Object.values(value).flatMap(secretsUnder)]
}

/** A manifest that is shared to ask for help may have its values under `stringdata`, or under `spec`. */
const withMisplacedData = (secret: JsonObject): readonly JsonObject[] =>
  [secret, secret["spec"]]
    .flatMap((part) => Object.entries(isObject(part) ? part : {}))
    .filter(([field]) => /^(string)?data$/i.test(field))
    .map(([field, values]) => ({
      metadata: { name: nameOf(secret) },
      [field.toLowerCase() === "data" ? "data" : "stringData"]: values ?? null,
    }))

/** The rest of the line, and the lines below it that are indented further. */
const dataSection = /^( *).*?\b(stringData|data)["']?:(.*(?:\n(?:\1[ \t].*|\r?$))*)/gm
const entry = /([\w.-]+)["']?: *(?:[|>][-+]?\n\s*)?["'*&!]?([^\n]*)/g

/** A leading `*`, `&`, `!` or quote is left out, because it may be what makes the text invalid. */
function secretsOnLines(text: string): readonly JsonObject[] {
  if (!/(?<!Ref:\s*)\bkind["']?: *["']?Secret\b/.test(text)) return []
  const metadata = { name: /\bname["']?: *["']?([\w.-]+)/.exec(text)?.[1] ?? "" }
  return [...text.matchAll(dataSection)].flatMap(([, , field = "", section = ""]) => {
    const lines = /^\s*\{/.test(section) ? section.replaceAll(/[,}]/g, "\n") : section
    return [...lines.matchAll(entry)].map(([, key = "", value = ""]) => ({
      metadata,
      [field]: { [key]: value.replace(/["']?\s*( #.*)?$/, "") },
    }))
  })
}

export const titleOf = (secret: JsonObject): string => `Secret ${nameOf(secret)}`.trim()
