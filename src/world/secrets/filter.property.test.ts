// A Secret's value is repeated in random places of a manifest, and must be in no output, however that is decoded.
import * as fc from "fast-check"
import { dump } from "js-yaml"
import { expect, test } from "vitest"
import { readDocuments } from "../../core/api/yaml.ts"
import { base64, fromBase64 } from "../../core/base/base64.ts"
import { parseJson, stringsIn, type JsonObject } from "../../core/base/json.ts"
import { runSlices } from "../../core/base/slices.ts"
import { seconds } from "../../core/base/time.ts"
import { boot } from "../cluster/headless-cluster.ts"
import { savedAt } from "../cluster/recording/saved-at.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { SecretFilter } from "./filter.ts"
import { filteredCopy } from "./filtered-copy.ts"

/** Each has a run of letters and digits that is nowhere else, so that a part of it would be noticed too. */
const values = fc
  .tuple(
    fc.string({ maxLength: 6 }),
    fc.stringMatching(/^[a-zA-Z0-9]{6}$/),
    fc.string({ unit: "grapheme", maxLength: 6 }),
  )
  .map(([before, middle, after]) => ({ core: `Q7${middle}`, value: `v${before}Q7${middle}${after}z` }))

const forms = fc.constantFrom<(value: string) => string>(
  (value) => value,
  (value) => `--login=${value}`,
  (value) => `before${value}after`,
  (value) => `postgres://app:${encodeURIComponent(value)}@db/shop`,
  (value) => `first line\nkey = ${value}\nlast line\n`,
  (value) => JSON.stringify({ nested: value }),
  (value) => base64(value),
  (value) => base64(`user:${value}\n`),
  (value) => base64(JSON.stringify({ nested: base64(value) })),
)
const places = ["env", "args", "annotation", "configMap", "otherSecret", "probe"] as const

const manifests = fc.record({
  secret: values,
  key: fc.constantFrom("password", "token", "a"),
  isEncoded: fc.boolean(),
  repeats: fc.array(fc.tuple(fc.constantFrom(...places), forms), { minLength: 1, maxLength: 6 }),
  style: fc.constantFrom("block", "flow", "folded", "json"),
})

type Manifest = typeof manifests extends fc.Arbitrary<infer T> ? T : never

function textOf({ secret: { value }, key, isEncoded, repeats, style }: Manifest): string {
  const at = (place: (typeof places)[number]) => repeats.flatMap(([each, form]) => (each === place ? form(value) : []))
  const mappingAt = (place: (typeof places)[number]) => Object.fromEntries(at(place).map((text, i) => [`k${i}`, text]))
  const container = {
    name: "web",
    image: "registry.example/web:1",
    args: at("args"),
    env: at("env").map((text, i) => ({ name: `V${i}`, value: text })),
    readinessProbe: { exec: { command: ["echo", ...at("probe")] } },
  }
  const objects: readonly JsonObject[] = [
    {
      kind: "Secret",
      metadata: { name: "db" },
      ...(isEncoded ? { data: { [key]: base64(value) } } : { stringData: { [key]: value } }),
    },
    { kind: "Secret", metadata: { name: "other" }, stringData: mappingAt("otherSecret") },
    { kind: "ConfigMap", metadata: { name: "web" }, data: mappingAt("configMap") },
    { kind: "Pod", metadata: { name: "web", annotations: mappingAt("annotation") }, spec: { containers: [container] } },
  ]
  const options = { block: {}, flow: { flowLevel: 1 }, folded: { lineWidth: 20 } }
  return objects
    .map((object) => ({ apiVersion: "v1", ...object }))
    .map((object) => (style === "json" ? JSON.stringify(object) : dump(object, options[style])))
    .join("\n---\n")
}

/** A text, and all that a reader could get from it as YAML, JSON, a URL or base64. */
function decodings(text: string, depth = 0): readonly string[] {
  if (depth === 5) return [text]
  const parsed = depth < 2 ? stringsIn(readDocuments(text).documents) : []
  const runs = (text.match(/[\w+/]{8,}/g) ?? []).flatMap((run) => [0, 1, 2, 3].map((i) => fromBase64(run.slice(i))))
  const inner = [...parsed, ...stringsIn(parseJson(text)), unescape(text), ...runs].filter((each) => each !== text)
  return [text, ...[...new Set(inner)].flatMap((each) => decodings(each, depth + 1))]
}

const has = (text: string, { secret }: Manifest): boolean => decodings(text).some((each) => each.includes(secret.core))

test("a filtered manifest has no trace of the value, and still has its objects", async () => {
  await fc.assert(
    fc.property(manifests, (manifest) => {
      const text = textOf(manifest)
      const filter = SecretFilter.of(text)
      expect([has(text, manifest), has(filter.replace(text), manifest), has(filter.hide(text), manifest)]).toEqual([
        true,
        false,
        false,
      ])
      expect(readDocuments(filter.replace(text)).documents).toHaveLength(4)
    }),
    { numRuns: 30 },
  )
})

test("nor has a filtered recording, which turns out the same @slow", async () => {
  await fc.assert(
    fc.property(manifests, (manifest) => {
      const cluster = boot(defaultTopology)
      expect(cluster.enter("kubectl apply -f -", textOf(manifest))).toBe("")
      cluster.run(seconds(20))
      const { saved, differences } = runSlices(filteredCopy(savedAt(cluster.recording, cluster.now)))
      expect(stringsIn(saved).some((text) => has(text, manifest))).toBe(false)
      expect(differences).toEqual([])
    }),
    { numRuns: 8 },
  )
})
