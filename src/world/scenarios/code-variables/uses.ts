// Finds the code variables of the containers in a cluster, or in an author's manifests.
import { parseReference } from "../../../core/api/images/reference.ts"
import { expectationsOf } from "../../../core/api/images/stand-in.ts"
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { podSpecOf } from "../../../core/api/pod-spec.ts"
import { lacksSource, variablesOf, type ObjectReader } from "../../../core/api/variables.ts"
import { readDocuments } from "../../../core/api/yaml.ts"
import { listAt, nameOf, text, textAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { containersIn, find, mappingAt, namespaceOf, type Inventory } from "../preserve/inventory.ts"
import { codeVariablePrefix, type CodeVariables } from "./state.ts"

/** A container of a workload or Pod. */
export interface Use {
  readonly object: JsonObject
  readonly variables: CodeVariables
  /** It is the same for a workload and for its Pods, and changes with the variables. */
  readonly id: string
  /**
   * What its variables are compared with, the most specific first: this container of this workload, and then any
   * container with its image. So a workload that is created again, or copied under another name, is recognized.
   */
  readonly keys: readonly string[]
}

/** Returns the environment of a Pod's running container, if it is known. */
export type ReadEnvironment = (pod: JsonObject, container: string) => JsonObject | undefined

const isCodeVariable = (name: string): boolean => name.startsWith(codeVariablePrefix)

/** False only if no container can get a code variable from this workload, Pod, ConfigMap or Secret. */
export const mayHaveVariables = derived(
  (object: JsonObject): boolean =>
    Object.keys({ ...mappingAt(object, "data"), ...mappingAt(object, "stringData") }).some(isCodeVariable) ||
    containersIn(object).some(
      (container) =>
        listAt(container, "env").some((entry) => isCodeVariable(textAt(entry, "name"))) ||
        listAt(container, "envFrom").some((source) => "prefix" in source),
    ),
)

export const labelOf = (object: JsonObject): string =>
  `${textAt(object, "kind")} ${namespaceOf(object)}/${nameOf(object)}`

export function usesIn(objects: Inventory, readEnvironment?: ReadEnvironment): readonly Use[] {
  return objects.flatMap((object) =>
    containersIn(object).flatMap((container) => {
      const place = `${labelOf(workloadOf(objects, object))} ${textAt(container, "name")}`
      const reference = parseReference(textAt(container, "image"))
      const images =
        "error" in reference
          ? []
          : [reference.full, reference.repository].map((image) => `${image} ${finishes(object, container)}`)
      const keys = [`${place} ${images[0] ?? ""}`, place, ...images]
      return variableSetsOf(object, container, readerOf(objects), readEnvironment).map((variables) => ({
        object,
        variables,
        id: `${place} ${JSON.stringify(variables)}`,
        keys,
      }))
    }),
  )
}

/** A one-off command in a server's image is another program, which need not have the server's variables. */
function finishes(object: JsonObject, container: JsonObject): boolean {
  const spec = { containers: [], ...podSpecOf(object) } as Pod["spec"]
  const isJob = [object, ...listAt(object, "metadata", "ownerReferences")].some((each) =>
    textAt(each, "kind").endsWith("Job"),
  )
  return expectationsOf(spec, container as Container, isJob).finishes
}

const readerOf = (objects: Inventory): ObjectReader => ({
  object(key) {
    const [plural, namespace = "", name = ""] = key.split("/")
    return find(objects, plural === "secrets" ? "Secret" : "ConfigMap", namespace, name)
  },
})

/** A Pod's workload is at most two owners away, through a ReplicaSet or a Job. */
function workloadOf(objects: Inventory, object: JsonObject): JsonObject {
  const ownerOf = (owned: JsonObject): JsonObject => {
    const [owner] = listAt(owned, "metadata", "ownerReferences")
    return (owner && find(objects, textAt(owner, "kind"), namespaceOf(owned), textAt(owner, "name"))) ?? owned
  }
  return ownerOf(ownerOf(object))
}

/**
 * The variables that a container would start with now and, if they may differ, those that it runs with. It keeps the
 * values that it started with, also after its ConfigMap has been changed back.
 */
function variableSetsOf(
  object: JsonObject,
  container: JsonObject,
  reader: ObjectReader,
  readEnvironment: ReadEnvironment | undefined,
): readonly CodeVariables[] {
  const pod = { metadata: { name: nameOf(object), namespace: namespaceOf(object) } }
  const given = new Map(variablesOf(pod, container as Container, reader).map(({ name, value }) => [name, value]))
  const desired = codeVariablesAmong([...given])
  const own = listAt(container, "env").filter((entry) => isCodeVariable(textAt(entry, "name")))
  const hasSources = "envFrom" in container || own.some((entry) => "valueFrom" in entry)
  const running = hasSources && textAt(object, "kind") === "Pod" && readEnvironment?.(object, textAt(container, "name"))
  const next = lacksSource(pod, container as Container, reader) ? [] : [desired]
  if (!running) return next
  // The kubelet has expanded `$(NAME)` in these, so they are compared as they are written.
  const isLiteral = (name: string): boolean => own.some((entry) => entry["name"] === name && "value" in entry)
  const actual = Object.keys(running).map(
    (name) => [name, isLiteral(name) ? desired[name] : text(running[name])] as const,
  )
  return [...next, codeVariablesAmong(actual)]
}

function codeVariablesAmong(entries: readonly (readonly [name: string, value: string | undefined])[]): CodeVariables {
  const set = entries.flatMap(([name, value]) => (isCodeVariable(name) && value ? [[name, value] as const] : []))
  return Object.fromEntries(set.toSorted(([a], [b]) => (a < b ? -1 : 1)))
}

/** The body of a fenced code block, or of a here-document. */
const embeddedText = /^```[^\n]*\n(?<fenced>.*?)^```|<<-? *['"]?(\w+)[^\n]*\n(?<here>.*?)^\s*\2$/gms

/** The objects in a text that is a manifest or quotes some. */
export function objectsInText(source: string): Inventory {
  const embedded = Array.from(
    source.matchAll(embeddedText),
    ({ groups }) => groups?.["fenced"] ?? groups?.["here"] ?? "",
  )
  return [source, ...embedded]
    .flatMap((each) => readDocuments(each).documents.map(({ value }) => value))
    .filter(isObject)
    .flatMap((object) => ("items" in object ? listAt(object, "items") : [object]))
    .map(inNamespace)
}

const inNamespace = (object: JsonObject): JsonObject => ({
  ...object,
  metadata: { namespace: "default", ...mappingAt(object, "metadata") },
})
