// The texts that a container is given: its variables, its command line and its mounted ConfigMaps and Secrets.
import { listAt, textAt, textsAt } from "../../base/json-path.ts"
import type { JsonObject } from "../../base/json.ts"
import { expand } from "../expansion.ts"
import type { Container, Pod } from "../kinds/core/pod/types.ts"
import { dataOf, sourceOf, variablesOf, type ObjectReader, type Source } from "../variables.ts"
import type { Origin } from "./contract.ts"

export interface GivenText {
  readonly text: string
  readonly origin: Origin
}

export interface Surroundings extends ObjectReader {
  /** Kubernetes' own variables, such as REDIS_SERVICE_HOST. They count only where another value refers to them. */
  readonly automatic?: Readonly<Record<string, string>>
}

export type PodSource = Omit<Pod, "status">

/** Longer variables and arguments are cut, so that references to references cannot grow without limit. */
const lengthMax = 100_000

/** As Spring and shells write it: "${DB_HOST:db}". The default counts unless the container has the variable. */
const withDefault = /\$\{(\w+):-?([^{}\n]{0,300})\}/g

export function givenTextsOf(pod: PodSource, container: Container, surroundings: Surroundings): readonly GivenText[] {
  const variables = new Map<string, GivenText>()
  const expanded = (text: string): string =>
    expand(text, (name) => variables.get(name)?.text ?? surroundings.automatic?.[name]).slice(0, lengthMax)
  for (const { name, value, source, entry, isBulk } of variablesOf(pod, container, surroundings)) {
    const place = source
      ? { source, field: `data[${entry}]`, ...(isBulk && { isBulk }) }
      : { field: `env[${name}].value` }
    variables.set(name, { text: source ? value : expanded(value), origin: { type: "variable", name, ...place } })
  }
  const words = (["command", "args"] as const).flatMap((name) =>
    textsAt(container as JsonObject, name).map((word, i): GivenText => {
      return { text: expanded(word), origin: { type: "command", name, field: `${name}[${i}]` } }
    }),
  )
  const files = mountedFiles(pod, container, surroundings).map(({ text, origin }) => ({
    text: text
      .replace(/^\uFEFF/, "")
      .replaceAll(withDefault, (_, name: string, fallback: string) => (variables.has(name) ? `\${${name}}` : fallback)),
    origin,
  }))
  return [...variables.values(), ...words, ...files]
}

function mountedFiles(pod: PodSource, container: Container, reader: ObjectReader): readonly GivenText[] {
  const volumes = listAt(pod.spec as JsonObject, "volumes")
  return listAt(container as JsonObject, "volumeMounts").flatMap((mount) => {
    const volume = volumes.find((each) => each["name"] === mount["name"])
    const subPath = textAt(mount, "subPath")
    return [volume ?? {}, ...listAt(volume, "projected", "sources")].flatMap((part) => {
      const secret = textAt(part, "secret", "secretName") || textAt(part, "secret", "name")
      const source = sourceOf(pod, textAt(part, "configMap", "name"), secret)
      const items = [...listAt(part, "configMap", "items"), ...listAt(part, "secret", "items")]
      return source ? filesOf(source, items, subPath, reader) : []
    })
  })
}

function filesOf(
  source: Source,
  items: readonly JsonObject[],
  subPath: string,
  reader: ObjectReader,
): readonly GivenText[] {
  const isBulk = items.length === 0 && subPath === ""
  return [...dataOf(source, reader)].flatMap(([name, text]): GivenText | [] => {
    const path =
      items.length === 0
        ? name
        : textAt(
            items.find(({ key }) => key === name),
            "path",
          )
    const isMounted = path !== "" && (subPath === "" || `${path}/`.startsWith(`${subPath}/`))
    return isMounted
      ? { text, origin: { type: "file", name, field: `data[${name}]`, source, ...(isBulk && { isBulk }) } }
      : []
  })
}
