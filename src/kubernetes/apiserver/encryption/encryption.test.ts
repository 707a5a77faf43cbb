import { createDecipheriv } from "node:crypto"
import { describe, expect, it } from "vitest"
import type { Json } from "../../../core/base/json.ts"
import type { KeyValue } from "../../etcd/key-value.ts"
import { startupWithFile } from "../../../dev/testing/startup.ts"
import { encrypt, plaintextOf, type EncryptionKey } from "./ciphers.ts"
import { loadEncryption } from "./configuration.ts"
import { decryptionError, isStale, writingKey, type EncryptionConfig } from "./providers.ts"

const secret = Buffer.alloc(32, 1).toString("base64")
const key: EncryptionKey = { provider: "aescbc", name: "one", secret }
const etcdKey = "/registry/secrets/default/a"
const object = { metadata: { name: "é" } }

const load = (entries: string): EncryptionConfig =>
  loadEncryption(
    startupWithFile(`{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [${entries}]}`),
    "/enc.yaml",
    false,
  )
const aescbc = (name: string, text = secret): string => `{aescbc: {keys: [{name: ${name}, secret: "${text}"}]}}`
const entry = (providers: string, resources = "secrets"): string =>
  `{resources: [${resources}], providers: [${providers}]}`
const stored = (value: Json): KeyValue => ({ key: etcdKey, value }) as KeyValue

describe("encryption at rest", () => {
  it("stores the IV and the AES-CBC ciphertext after the prefix", () => {
    const { prefix, data } = encrypt(key, etcdKey, object, 1)
    const bytes = Buffer.from(data, "latin1")
    const cipher = createDecipheriv("aes-256-cbc", Buffer.from(secret, "base64"), bytes.subarray(0, 16))
    expect(prefix).toBe("k8s:enc:aescbc:v1:one:")
    expect(JSON.parse(Buffer.concat([cipher.update(bytes.subarray(16)), cipher.final()]).toString())).toEqual(object)
  })

  it.each(["aescbc", "aesgcm", "secretbox"] as const)("decrypts what %s has encrypted", (provider) => {
    expect(plaintextOf(encrypt({ ...key, provider }, etcdKey, object, 1))).toEqual(object)
  })

  it.each([
    [aescbc("one"), undefined, false],
    [`{identity: {}}, ${aescbc("one")}`, undefined, true],
    [`${aescbc("two")}, ${aescbc("one")}`, undefined, true],
    [aescbc("two"), "no matching key was found for the provided AES transformer", true],
    [aescbc("one", Buffer.alloc(16).toString("base64")), "invalid PKCS7 data (empty or not padded)", true],
    ["{identity: {}}", "no matching prefix found", true],
  ])("reads a value with the providers %s", (providers, error, stale) => {
    const [config, kv] = [load(entry(providers)), stored(encrypt(key, etcdKey, object, 1))]
    expect([decryptionError(config, kv), isStale(config, kv)]).toEqual([error, stale])
  })

  it("needs identity for plaintext, and a configuration for ciphertext", () => {
    expect(decryptionError(load(entry(aescbc("one"))), stored(object))).toBe("no matching prefix found")
    expect(decryptionError(null, stored(encrypt(key, etcdKey, object, 1)))).toMatch(/^identity transformer/)
  })

  it("prefers a resource's own entry to a wildcard", () => {
    const config = load(
      [entry("{identity: {}}", "events"), entry(aescbc("apps"), "'*.apps'"), entry(aescbc("all"), "'*.*'")].join(),
    )
    const keys = ["events", "deployments", "pods", "example.com/widgets"].map((each) => `/registry/${each}/default/a`)
    expect(keys.map((each) => writingKey(config, each)?.name)).toEqual([undefined, "apps", "all", "all"])
  })

  it.each([
    ["", "resources: Required value: at least one resources is required"],
    [entry(aescbc("one", "YWJj")), "secret is not of the expected length, got 3, expected one of [16 24 32]"],
    [entry(aescbc("one", "<BASE 64 ENCODED SECRET>")), "secrets must be base64 encoded"],
    [entry("{aescbc: {key: []}}"), 'unknown field "resources[0].providers[0].aescbc.key"'],
    [entry("identity"), "cannot unmarshal string"],
    [entry("{identity: null}"), "provider does not contain any of the expected providers"],
    [entry("{kms: {name: a}}"), "the kms provider is not simulated"],
    [`${entry(aescbc("one"), "'*.'")}, ${entry(aescbc("one"))}`, 'resource "secrets" is masked by earlier rule "*."'],
  ])("refuses the entries %s", (entries, error) => {
    expect(() => load(entries)).toThrow(error)
  })
})
