// Reads and validates an EncryptionConfiguration.
import { aggregateText, invalid, required, type FieldError } from "../../../core/api/field-error.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import { bytesIn } from "../../../core/base/base64.ts"
import { decodeStructure, type Structure } from "../../../machine/config/config-structure.ts"
import type { Flags } from "../../../machine/config/flags.ts"
import { fail, requireFile, type Startup } from "../../../machine/config/startup.ts"
import { ciphers, type CipherName } from "./ciphers.ts"
import type { EncryptionConfig, Transformer } from "./providers.ts"

interface Key {
  readonly name?: string
  readonly secret?: string
}

type Provider = Partial<Record<CipherName | "identity" | "kms", { readonly keys?: readonly Key[] }>>

interface Entry {
  readonly resources?: readonly string[]
  readonly providers?: readonly Provider[]
}

const keyed: Structure = { keys: [{ name: "string", secret: "string" }] }
const kms: Structure = {
  apiVersion: "string",
  name: "string",
  cachesize: "number",
  endpoint: "string",
  timeout: "string",
}
const structure: Structure = {
  resources: [
    { resources: ["string"], providers: [{ aescbc: keyed, aesgcm: keyed, secretbox: keyed, identity: {}, kms }] },
  ],
}

export function encryptionOf(startup: Startup, flags: Flags): EncryptionConfig | null {
  const path = flags.text("encryption-provider-config")
  const reloads = flags.bool("encryption-provider-config-automatic-reload") ?? false
  if (reloads && !path)
    fail("--encryption-provider-config-automatic-reload must be set with --encryption-provider-config")
  return path ? loadEncryption(startup, path, reloads) : null
}

export function loadEncryption(startup: Startup, path: string, reloads: boolean): EncryptionConfig {
  const parsing = "error while parsing file"
  const file = `encryption provider configuration file ${goQuote(path)}`
  const text = requireFile(startup, path, `${parsing}: error while loading file: error reading ${file}`)
  if (text === "") fail(`${file} is empty`, `${parsing}: error while loading file`)
  const prefix = `${parsing}: error decoding ${file}`
  const type = { apiVersion: "apiserver.config.k8s.io/v1", kind: "EncryptionConfiguration", structure }
  const { values, strictError } = decodeStructure(text, type, prefix)
  if (strictError) fail(strictError, prefix)
  const { resources: entries = [] } = values as { readonly resources?: readonly Entry[] }
  const errors = [
    ...atLeastOne("resources", entries),
    ...entries.flatMap((entry, i) => entryErrors(entry, `resources[${i}]`)),
  ]
  if (errors.length > 0) fail(aggregateText(errors), parsing)
  return { path, text, reloads, transformers: transformersOf(entries) }
}

const atLeastOne = (field: string, list: readonly unknown[], name = field): readonly FieldError[] =>
  list.length === 0 ? [required(field, `at least one ${name} is required`)] : []

const withGroup = (resource: string): string => (resource.includes(".") ? resource : `${resource}.`)
const groupOf = (resource: string): string => withGroup(resource).replace(/^[^.]*\./, "")

/** The wildcards other than itself that include a resource. */
const wildcardsOver = (resource: string): readonly string[] =>
  [`*.${groupOf(resource)}`, "*.*"].filter((wildcard) => wildcard !== withGroup(resource))

function entryErrors({ resources = [], providers = [] }: Entry, path: string): readonly FieldError[] {
  const field = `${path}.resources`
  const names = resources.map(withGroup)
  const overlaps = names.some((name) => wildcardsOver(name).some((wildcard) => names.includes(wildcard)))
  return [
    atLeastOne(field, resources),
    new Set(names).size < names.length
      ? invalid(field, resources, "the same resource cannot be specified multiple times")
      : [],
    overlaps
      ? invalid(
          field,
          resources,
          "using overlapping resources such as 'secrets' and '*.' in the same resource list is not allowed as they will be masked",
        )
      : [],
    resources.flatMap((name, i) => {
      const problem = nameProblem(name)
      return problem ? invalid(`${field}[${i}]`, name, problem) : []
    }),
    atLeastOne(`${path}.providers`, providers),
    providers.flatMap((provider, i) => providerErrors(provider, `${path}.providers[${i}]`)),
  ].flat()
}

function nameProblem(name: string): string | undefined {
  const group = groupOf(name)
  if (name !== name.toLowerCase()) return "resource name should not contain capital letters"
  if (name === "*") return "use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources"
  if (group === "events.k8s.io")
    return "'*.events.k8s.io' objects are stored using the 'events' API group in etcd. Use 'events' instead in the config file"
  if (group === "extensions") return "'extensions' group has been removed and cannot be used for encryption"
  return group === "*" && name !== "*.*" ? "encrypting the same resource across groups is not supported" : undefined
}

function providerErrors(provider: Provider, path: string): readonly FieldError[] {
  const [name, ...others] = Object.keys(provider) as (keyof Provider)[]
  // Unlike upstream, these two messages leave out the keys.
  const shown = Object.fromEntries(Object.keys(provider).map((each) => [each, {}]))
  if (!name)
    return [
      invalid(
        path,
        shown,
        "provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity",
      ),
    ]
  if (others.length > 0)
    return [
      invalid(
        path,
        shown,
        "more than one provider specified in a single element, should split into different list elements",
      ),
    ]
  if (name === "kms") return fail("the kms provider is not simulated: use aescbc, aesgcm or secretbox")
  if (name === "identity") return []
  const { keys = [] } = provider[name] ?? {}
  const field = `${path}.${name}.keys`
  return [
    ...atLeastOne(field, keys, "keys"),
    ...keys.flatMap((key, i) => keyErrors(key, `${field}[${i}]`, ciphers[name].keyBytes)),
  ]
}

function keyErrors({ name, secret }: Key, path: string, sizes: readonly number[]): readonly FieldError[] {
  const missing = (field: string): FieldError => required(`${path}.${field}`, `${field} is a mandatory field for a key`)
  const errors = name ? [] : [missing("name")]
  if (!secret) return [...errors, missing("secret")]
  const digits = secret.replaceAll(/[\r\n]/g, "")
  const size = bytesIn(digits).length
  const problem =
    digits.length % 4 !== 0 || !/^[A-Za-z\d+/]*={0,2}$/.test(digits)
      ? "secrets must be base64 encoded"
      : !sizes.includes(size) &&
        `secret is not of the expected length, got ${size}, expected one of [${sizes.join(" ")}]`
  return problem ? [...errors, invalid(`${path}.secret`, "REDACTED", problem)] : errors
}

/** A resource that several entries name gets the providers of all of them, in order. */
function transformersOf(entries: readonly Entry[]): EncryptionConfig["transformers"] {
  const found = new Map<string, readonly Transformer[]>()
  for (const { resources = [], providers = [] } of entries) {
    const transformers = providers.flatMap((provider): readonly Transformer[] => {
      const type = Object.keys(provider)[0] as CipherName | "identity"
      if (type === "identity") return [type]
      return (provider[type]?.keys ?? []).map(({ name = "", secret = "" }) => ({ provider: type, name, secret }))
    })
    for (const resource of resources) {
      const mask = wildcardsOver(resource).find((wildcard) => found.has(wildcard))
      if (mask)
        fail(
          `resource ${goQuote(resource)} is masked by earlier rule ${goQuote(mask)}`,
          "error while building transformers",
        )
      found.set(withGroup(resource), [...(found.get(withGroup(resource)) ?? []), ...transformers])
    }
  }
  return Object.fromEntries(found)
}
