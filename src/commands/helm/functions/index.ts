// The functions of Helm templates that do not depend on the chart.
import { sha256 } from "@noble/hashes/sha2.js"
import { utf8ToBytes } from "@noble/hashes/utils.js"
import { goJson, sorted } from "../../../core/api/go-json.ts"
import { readJson } from "../../../core/api/json-text.ts"
import { formatYamlError } from "../../../core/api/yaml-errors.ts"
import { toFoldedYaml, toYaml } from "../../../core/api/yaml-writer.ts"
import { readToolDocuments } from "../../../core/api/yaml.ts"
import { base64OfBytes } from "../../../core/base/base64.ts"
import type { Instant } from "../../../core/base/instant.ts"
import { builtinFunctions } from "../../../machine/command-kit/go-template/functions.ts"
import {
  anyValue,
  CallError,
  fixed,
  GoObject,
  int,
  isList,
  isMap,
  isNil,
  string,
  shallow,
  toJson,
  valueText,
  variadic,
  withFloats,
  type Functions,
  type TemplateFunction,
  type Value,
} from "../../../machine/command-kit/go-template/values.ts"
import { compare, parseVersion, satisfies } from "../semver.ts"
import { collectionFunctions } from "./collections.ts"
import { cryptoFunctions } from "./crypto.ts"
import { numberFunctions } from "./numbers.ts"
import { textFunctions } from "./text.ts"
import { timeFunctions } from "./time.ts"
import { toToml } from "./toml.ts"
import { urlFunctions } from "./urls.ts"

/** Thrown by `fail` and `required`. Helm shows its message without the template's details. */
export class ChartFailure extends CallError {}

/** Real Helm has these. A template may mention them, and fails only if it calls one. */
const notSimulated = `abbrevboth b32dec b32enc call decryptAES derivePassword encryptAES fromToml js`.split(" ")

const refusal = (name: string): TemplateFunction =>
  variadic([], anyValue, () => {
    throw new ChartFailure(`the template function "${name}" is not simulated`)
  })

/** These return a parse error as their result, as Helm's do. */
function decoder(shape: "map" | "list", format: "YAML" | "JSON"): TemplateFunction {
  const failed = (reason: string): Value => (shape === "map" ? { Error: reason } : [reason])
  return fixed([string], (text) => {
    const json = format === "JSON" ? readJson(text) : undefined
    if (json && "problem" in json) return failed(json.problem)
    const { documents, problem } = readToolDocuments(text)
    if (problem) return failed(`error parsing ${format}: ${formatYamlError(problem)}`)
    const value = withFloats(documents[0]?.value)
    if (isNil(value)) return shape === "map" ? {} : []
    return (shape === "map" ? isMap(value) : isList(value)) ? value : failed(`error parsing ${format}: not a ${shape}`)
  })
}

function version(text: string): Value {
  const parsed = parseVersion(text)
  if (!parsed) throw new CallError("invalid semantic version")
  const [major, minor, patch] = parsed.numbers
  const members = {
    Major: major,
    Minor: minor,
    Patch: patch,
    Prerelease: parsed.prerelease,
    Original: text,
    Metadata: text.split("+")[1] ?? "",
    String: text.replace(/^v/, ""),
    Compare: fixed([anyValue], (other) => Math.sign(compare(parsed, parseVersion(valueText(other)) ?? parsed))),
  }
  return new GoObject("*semver.Version", text.replace(/^v/, ""), members)
}

/** Indents each list under its key, as go-yaml 3 does. */
function withIndentedLists(yaml: string): string {
  const lists: number[] = []
  let previous = { keyColumn: -1, blockColumn: Infinity }
  return yaml.replaceAll(/^( *)((?:- )*)(.+)$/gm, (line, { length: column }: string, dashes: string, rest: string) => {
    if (column <= previous.blockColumn) {
      while (column < (lists.at(-1) ?? 0) || (column === lists.at(-1) && dashes === "")) lists.pop()
      if (dashes !== "" && column === previous.keyColumn) lists.push(column)
      const start = column + dashes.length
      const blockColumn = /^\|\d?[-+]?$/.test(rest) ? start - 2 : /: \|\d?[-+]?$/.test(rest) ? start : Infinity
      previous = { keyColumn: rest.endsWith(":") ? start : -1, blockColumn }
    }
    return "  ".repeat(lists.length) + line
  })
}

const helmFunctions: Functions = {
  toYaml: fixed([anyValue], (value) => toFoldedYaml(toJson(value)).replace(/\n$/, "")),
  toYamlPretty: fixed([anyValue], (value) => withIndentedLists(toYaml(toJson(value))).replace(/\n$/, "")),
  toToml: fixed([anyValue], toToml),
  // Helm resolves names only with --enable-dns.
  getHostByName: fixed([string], () => ""),
  toJson: fixed([anyValue], (value) => goJson(toJson(value))),
  toRawJson: fixed([anyValue], (value) => JSON.stringify(sorted(toJson(value)))),
  toPrettyJson: fixed([anyValue], (value) => JSON.stringify(sorted(toJson(value)), null, 2)),
  fromYaml: decoder("map", "YAML"),
  fromYamlArray: decoder("list", "YAML"),
  fromJson: decoder("map", "JSON"),
  fromJsonArray: decoder("list", "JSON"),
  semver: fixed([string], version),
  semverCompare: fixed([string, string], (constraint, text) => {
    const parsed = parseVersion(text)
    if (!parsed) throw new CallError("invalid semantic version")
    const result = satisfies(parsed, constraint)
    if (result === undefined) throw new CallError(`improper constraint: ${constraint}`)
    return result
  }),
  required: fixed([string, anyValue], (message, value) => {
    if (isNil(value) || value === "") throw new ChartFailure(message)
    return value
  }),
  fail: fixed([string], (message) => {
    throw new ChartFailure(message)
  }),
}

const digits = "0123456789"
const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
const printable = String.fromCharCode(...Array.from({ length: 95 }, (_, i) => 32 + i))
const allBytes = String.fromCharCode(...Array.from({ length: 256 }, (_, i) => i))
const drawsMax = 200_000
const randomLengthMax = 10_000

function randomFunctions(seed: number): Functions {
  let draws = 0
  const below = (limit: number): number => {
    if (draws === drawsMax) throw new CallError(`more than ${drawsMax} random characters are not simulated`)
    return new DataView(sha256(utf8ToBytes(`${seed}/${draws++}`)).buffer).getUint32(0) % limit
  }
  const text = (alphabet: string, length: number): string => {
    if (length > randomLengthMax) throw new CallError(`more than ${randomLengthMax} characters are not simulated`)
    return Array.from({ length }, () => alphabet.charAt(below(alphabet.length))).join("")
  }
  const hex = (length: number): string => text("0123456789abcdef", length)
  return {
    randAlphaNum: fixed([int], (length) => text(letters + digits, length)),
    randAlpha: fixed([int], (length) => text(letters, length)),
    randNumeric: fixed([int], (length) => text(digits, length)),
    randAscii: fixed([int], (length) => text(printable, length)),
    randBytes: fixed([int], (length) => base64OfBytes(text(allBytes, length))),
    shuffle: fixed([string], (characters) => {
      const rest = Array.from(characters)
      return rest
        .slice()
        .map(() => rest.splice(below(rest.length), 1).join(""))
        .join("")
    }),
    randInt: fixed([int, int], (least, limit) => {
      if (limit <= least) throw new CallError("invalid argument to Intn")
      return least + below(limit - least)
    }),
    uuidv4: fixed([], () => `${hex(8)}-${hex(4)}-4${hex(3)}-${text("89ab", 1)}${hex(3)}-${hex(12)}`),
  }
}

/** These also exist with the prefix `must`, and then differ only in how Go reports their errors. */
const withMustVariant =
  `append chunk compact dateModify deepCopy first fromJson has initial last merge mergeOverwrite prepend push regexFind
  regexFindAll regexMatch regexReplaceAll regexReplaceAllLiteral regexSplit rest reverse slice toDate toJson toPrettyJson
  toRawJson toToml toYaml uniq without`.split(/\s+/)

/** These only pass nested values on. Charts call them with their whole scope. */
const shallowFunctions =
  `all any append coalesce concat default dict dig empty first get hasKey keys kindIs kindOf last list omit pick pluck
  prepend push required set ternary tuple typeIs typeIsLike typeOf unset`.split(/\s+/)

export function templateFunctions(now: Instant, seed: number): Functions {
  const functions: Record<string, TemplateFunction> = {
    ...Object.fromEntries(notSimulated.map((name) => [name, refusal(name)])),
    ...builtinFunctions,
    ...textFunctions,
    ...numberFunctions,
    ...collectionFunctions,
    ...helmFunctions,
    ...urlFunctions,
    ...cryptoFunctions(now, seed),
    ...timeFunctions(now),
    ...randomFunctions(seed),
  }
  for (const name of shallowFunctions) functions[name] = shallow(functions[name] as TemplateFunction)
  const variants = Object.entries(functions)
    .filter(([name]) => withMustVariant.includes(name))
    .map(([name, variant]) => [`must${name.charAt(0).toUpperCase()}${name.slice(1)}`, variant] as const)
  return { ...functions, ...Object.fromEntries(variants) }
}
