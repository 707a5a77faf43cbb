// Decides which values of some texts are private.
import { valueAt } from "../../core/base/json-path.ts"
import { isObject, parseJson, type Json, type JsonObject } from "../../core/base/json.ts"
import { credentialsIn, encodingCommand, isCredentialName, isKeyword, isReference } from "./credentials.ts"
import { base64Run, decoded, isBase64, isReadable, textsIn } from "./encoded-texts.ts"
import { plainForm } from "./occurrences.ts"
import { Vocabulary } from "./vocabulary.ts"
import { secretsWrittenIn, titleOf } from "./written-secrets.ts"

export interface PrivateValue {
  readonly value: string
  /** The value without quotes and escapes (occurrences.ts). */
  readonly plain: string
  /** Whether it is a password such as "postgres", which is private only where it is used as a password. */
  readonly isWord: boolean
  /** Such as "Secret db" or "DB_PASSWORD". */
  readonly source: string
}

interface Candidate {
  readonly value: string
  readonly isPassword: boolean
}

/** What the filter puts in place of a value. A copy that is shared again keeps them. */
const placeholder = /^(hidden\d+|90000\d{3})$/
const tokensPerValueMax = 200

/** `texts` are decoded already (`textsIn`). `secrets` are those that they have created in a cluster, by any means. */
export function privateValuesIn(
  texts: readonly string[],
  secrets: readonly JsonObject[] = [],
): readonly PrivateValue[] {
  const plainTexts = texts.filter((text) => !text.includes("\0"))
  const vocabulary = new Vocabulary(plainTexts)
  const found = new Map<string, PrivateValue>()
  const isVariable = (value: string): boolean =>
    /^\$\w+$/.test(value) && plainTexts.some((text) => text.includes(`${value.slice(1)}=`))
  // What a cluster has stored is no longer a variable, whatever it looks like.
  const add = ({ value: written, isPassword }: Candidate, source: string, isStored = false): void => {
    const [value, plain] = [written.trim(), plainForm(written)]
    if (plain === "" || found.has(plain) || isKeyword(value) || placeholder.test(value)) return
    if (!isStored && (isReference(value) || isVariable(value))) return
    if (!isPassword && vocabulary.isName(value)) return
    found.set(plain, { value, plain, isWord: isPassword && vocabulary.isWord(plain), source })
  }

  const stored = new Set(secrets)
  const encodedValues = new Set<string>()
  for (const secret of [...plainTexts.flatMap(secretsWrittenIn), ...secrets]) {
    for (const [key, value] of entriesOf(secret["stringData"]))
      for (const each of partsOf(key, value)) add(each, titleOf(secret), stored.has(secret))
    for (const [key, digits] of entriesOf(secret["data"])) {
      encodedValues.add(digits.trim())
      for (const value of readingsOf(digits))
        for (const each of partsOf(key, value)) add(each, titleOf(secret), stored.has(secret))
    }
  }
  for (const { name, value } of plainTexts.flatMap(credentialsIn))
    if (!encodedValues.has(value)) add({ value, isPassword: name !== encodingCommand }, name)
  return [...found.values()]
}

/** The Secrets and password variables that some texts have. */
export const sourcesIn = (texts: readonly string[]): readonly string[] => [
  ...new Set(privateValuesIn(texts.flatMap(textsIn)).map(({ source }) => source)),
]

const entriesOf = (mapping: Json | undefined): readonly (readonly [key: string, value: string])[] =>
  Object.entries(isObject(mapping) ? mapping : {}).flatMap(([key, value]) =>
    typeof value === "object" ? entriesOf(value) : [[key, String(value)] as const],
  )

/** A value under `data` may be a binary file, oddly wrapped, or plain text that its author forgot to encode. */
function readingsOf(written: string): readonly string[] {
  const digits = written.replaceAll(/\s/g, "")
  if (!isBase64(digits)) return [written]
  const value = decoded(digits)
  const isRecognized = isReadable(value) && written.trim().match(base64Run)?.length === 1
  return isRecognized ? [value] : [written, value]
}

/** An address and registry credentials keep their form, so that they still work. Any other value is replaced whole. */
function partsOf(key: string, value: string): readonly Candidate[] {
  const registries = key.startsWith(".docker") ? parseJson(value) : undefined
  if (isObject(registries)) return entriesOf(valueAt(registries, ["auths"]) ?? registries).flatMap(loginParts)
  const passwords = credentialsIn(value).map((each) => ({ value: each.value, isPassword: true }))
  const isAddress =
    /^[\w+:.-]+:\/\/\S+$/.test(value.trim()) || (passwords.length > 0 && /^[^\n]*(;|@tcp\().*\n?$/.test(value))
  if (isAddress)
    return [...passwords, ...addressParts(passwords.reduce((rest, each) => rest.replace(each.value, ""), value))]
  const tokens = (value.match(/[\w+/=-]{20,}/g) ?? []).filter(looksRandom).slice(0, tokensPerValueMax)
  return [{ value, isPassword: isCredentialName(key) }, ...passwords, ...tokens.map(otherValue)]
}

const otherValue = (value: string): Candidate => ({ value, isPassword: false })

const looksRandom = (token: string): boolean =>
  /^[\da-f]{32,}$/.test(token) || [/\d/, /[a-z]/, /[A-Z]/].every((characters) => characters.test(token))

function loginParts([key, value]: readonly [string, string]): readonly Candidate[] {
  if (key !== "auth") return [{ value, isPassword: isCredentialName(key) }]
  const [user = "", ...password] = decoded(value).split(":")
  return password.length > 0 ? [otherValue(user), { value: password.join(":"), isPassword: true }] : [otherValue(value)]
}

/** Its hosts, and whatever may be a key, as in the URL of a webhook. Plain words, such as a database's name, stay. */
function addressParts(address: string): readonly Candidate[] {
  const rest = address.replace(/^.*?:\/\//, "")
  const host = rest === address ? [] : [/^(?:[^/]*@)?([^/:?,]*)/.exec(rest)?.[1] ?? ""]
  const tokens = rest.split(/[\s/?&=;:@,#()]/).filter((token) => /\.|^.{16}|^(?=.*\d).{8}/.test(token))
  return [...host, ...tokens].map(otherValue)
}
