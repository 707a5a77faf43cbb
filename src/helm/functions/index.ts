// The functions of Helm templates that do not depend on the chart.
import { sha256 } from "@noble/hashes/sha2.js"
import { utf8ToBytes } from "@noble/hashes/utils.js"
import { goJson, sorted } from "../../api/go-json.ts"
import { readJson } from "../../api/json-text.ts"
import { formatYamlError } from "../../api/yaml-errors.ts"
import { toYaml } from "../../api/yaml-writer.ts"
import { readDocuments } from "../../api/yaml.ts"
import type { Instant } from "../../base/instant.ts"
import { builtinFunctions } from "../../command-kit/go-template/functions.ts"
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
  toJson,
  variadic,
  withFloats,
  type Functions,
  type TemplateFunction,
  type Value,
} from "../../command-kit/go-template/values.ts"
import { parseVersion, satisfies } from "../semver.ts"
import { collectionFunctions } from "./collections.ts"
import { numberFunctions } from "./numbers.ts"
import { textFunctions } from "./text.ts"
import { timeFunctions } from "./time.ts"

/** Thrown by `fail` and `required`. Helm shows its message without the template's details. */
export class ChartFailure extends CallError {}

/** Real Helm has these. A template may mention them, and fails only if it calls one. */
const notSimulated =
  `abbrevboth add1f adler32sum ago b32dec b32enc bcrypt biggest buildCustomCert call dateInZone dateModify
  date_in_zone date_modify decryptAES derivePassword duration durationRound encryptAES fromToml genCA genCAWithKey
  genPrivateKey genSelfSignedCert genSelfSignedCertWithKey genSignedCert genSignedCertWithKey getHostByName hello
  htmlDateInZone htpasswd initials js osBase osClean osDir osExt osIsAbs randBytes seq shuffle swapcase toDate toDecimal
  toToml toYamlPretty trimall urlJoin urlParse wrap wrapWith`.split(/\s+/)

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
    const { documents, problem } = readDocuments(text)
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
  const members = { Major: major, Minor: minor, Patch: patch, Prerelease: parsed.prerelease, Original: text }
  return new GoObject("*semver.Version", text.replace(/^v/, ""), members)
}

const helmFunctions: Functions = {
  toYaml: fixed([anyValue], (value) => toYaml(toJson(value)).replace(/\n$/, "")),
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
const randomLengthMax = 10_000

function randomFunctions(seed: number): Functions {
  let draws = 0
  const below = (limit: number): number =>
    new DataView(sha256(utf8ToBytes(`${seed}/${draws++}`)).buffer).getUint32(0) % limit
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

export function templateFunctions(now: Instant, seed: number): Functions {
  const functions: Functions = {
    ...Object.fromEntries(notSimulated.map((name) => [name, refusal(name)])),
    ...builtinFunctions,
    ...textFunctions,
    ...numberFunctions,
    ...collectionFunctions,
    ...helmFunctions,
    ...timeFunctions(now),
    ...randomFunctions(seed),
  }
  const variants = Object.entries(functions)
    .filter(([name]) => withMustVariant.includes(name))
    .map(([name, variant]) => [`must${name.charAt(0).toUpperCase()}${name.slice(1)}`, variant] as const)
  return { ...functions, ...Object.fromEntries(variants) }
}
