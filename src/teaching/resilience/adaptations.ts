// Changes a manifest where it depends on the cluster that it was written for, and says what was changed.
import { draftOf } from "../../core/api/draft.ts"
import type { Container, Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { nameOf, numberAt, textAt } from "../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { internalHost } from "../../machine/containers/images/absent.ts"
import { findImage, referenceOf } from "../../machine/containers/images/index.ts"
import { isMisspelling } from "../../machine/containers/images/misspellings.ts"
import { kindOf, namespaceOf } from "./manifest.ts"
import { containersOf, nodeRequirementsOf, podSpecOf, type Draft } from "./pod-specs.ts"

export interface Adapted {
  readonly objects: readonly JsonObject[]
  /** The labels to give every worker, as "key=value". */
  readonly nodeLabels: readonly string[]
  readonly assumptions: readonly string[]
}

/** `waiting`: init containers that were seen to wait forever in an earlier attempt. */
export function adapt(
  manifest: readonly JsonObject[],
  nodes: readonly ApiObject[],
  waiting: readonly Container[],
): Adapted {
  const objects = manifest.map((object) => draftOf(object as ApiObject))
  const specs = objects.map(podSpecOf).filter((spec) => spec !== undefined)
  const placement = adaptPlacement(specs, nodes)
  const assumptions = [
    ...objects.flatMap((object) => startAtMinReplicas(object, manifest)),
    ...specs.flatMap((spec) => skipInitContainers(spec, waiting)),
    ...specs.flatMap(containersOf).flatMap(replaceLocalImage),
    ...placement.assumptions,
  ]
  return { objects, nodeLabels: placement.nodeLabels, assumptions: [...new Set(assumptions)] }
}

/** An autoscaled workload is tested at its smallest, which is how it runs when there is little load. */
function startAtMinReplicas(object: Draft, manifest: readonly JsonObject[]): readonly string[] {
  const { spec } = object
  const autoscaler = manifest.find(
    (each) =>
      kindOf(each) === "HorizontalPodAutoscaler" &&
      namespaceOf(each) === namespaceOf(object) &&
      textAt(each, "spec", "scaleTargetRef", "kind") === kindOf(object) &&
      textAt(each, "spec", "scaleTargetRef", "name") === nameOf(object),
  )
  const replicas = numberAt(autoscaler, "spec", "minReplicas") || 1
  if (!autoscaler || !isObject(spec) || !podSpecOf(object) || (spec["replicas"] ?? 1) === replicas) return []
  object["spec"] = { ...spec, replicas }
  return [`${kindOf(object)} ${nameOf(object)} started with its HorizontalPodAutoscaler's minReplicas, ${replicas}.`]
}

const networkClient =
  /\b(nc|nslookup|getent|dig|ping|curl|wget|pg_isready|psql|mysqladmin|mysql|redis-cli)\b|\/dev\/tcp/

/** The init container that a Pod is stuck at, if it calls another host. */
export function waitingInitContainer({ spec, status }: Pod): Container | undefined {
  const stuck = status.initContainerStatuses?.find(({ ready }) => !ready)
  const container = spec.initContainers?.find(({ name }) => name === stuck?.name)
  const hasRun = stuck !== undefined && (stuck.state?.running !== undefined || stuck.restartCount > 0)
  const commandLine = [...(container?.command ?? []), ...(container?.args ?? [])].join(" ")
  return hasRun && networkClient.test(commandLine) ? container : undefined
}

function skipInitContainers(spec: Draft, waiting: readonly Container[]): readonly string[] {
  const { initContainers } = spec
  if (!Array.isArray(initContainers)) return []
  const isSame = (each: JsonObject, { name, command, args }: Container): boolean =>
    JSON.stringify([each["name"], each["command"], each["args"]]) === JSON.stringify([name, command, args])
  const skipped = initContainers.filter(isObject).filter((each) => waiting.some((other) => isSame(each, other)))
  spec["initContainers"] = initContainers.filter((each) => !skipped.includes(each as JsonObject))
  return skipped.map(
    (each) =>
      `Init container ${textAt(each, "name")} never finished, and was skipped: it seems to wait for something that runs elsewhere.`,
  )
}

/** An image that was built locally gets a name under which it runs as a stand-in. A typo still fails. */
function replaceLocalImage(container: Draft): readonly string[] {
  const image = textAt(container, "image")
  const reference = referenceOf(image)
  if (!reference) return []
  const { type } = findImage(reference)
  const isUnknownOfficial = type === "no repository" && reference.repository.startsWith("docker.io/library/")
  const isLocal = type === "no registry" || reference.host === internalHost || isUnknownOfficial
  if (!isLocal || isMisspelling(reference.repository)) return []
  container["image"] = `local.example.com/${reference.repository.split("/").at(-1)}:${reference.tag || "latest"}`
  return [`${image} is in no public registry, so it is taken to be your own image.`]
}

/**
 * A label that no node has, such as a node pool's, goes on every worker. For one that nodes do have, such as the zone,
 * each unknown value is replaced by one of theirs, so that a Pod that is confined to one place stays confined.
 */
function adaptPlacement(specs: readonly Draft[], nodes: readonly ApiObject[]): Omit<Adapted, "objects"> {
  const added = new Map<string, string>()
  const replaced = new Map<string, Map<string, string>>()
  const isControlPlane = ({ metadata }: ApiObject): boolean =>
    metadata.labels?.["node-role.kubernetes.io/control-plane"] !== undefined
  const valuesOn = (some: readonly ApiObject[], key: string): readonly string[] => [
    ...new Set(some.flatMap(({ metadata }) => metadata.labels?.[key] ?? [])),
  ]
  for (const { key, values, replace } of specs.flatMap(nodeRequirementsOf)) {
    const existing = valuesOn(nodes, key)
    if (existing.length === 0 && !added.has(key)) added.set(key, values[0] ?? "")
    const offered = added.has(key)
      ? [added.get(key) as string]
      : valuesOn(
          nodes.filter((node) => !isControlPlane(node)),
          key,
        )
    if (offered.length === 0 || values.some((value) => existing.includes(value) || offered.includes(value))) continue
    const known = replaced.get(key) ?? new Map<string, string>()
    replaced.set(key, known)
    for (const value of values) known.set(value, known.get(value) ?? (offered[known.size % offered.length] as string))
    if (values.length > 0) replace(values.map((value) => known.get(value) ?? value))
  }
  const nodeLabels = [...added].map(([key, value]) => `${key}=${value}`)
  return {
    nodeLabels,
    assumptions: [
      ...nodeLabels.map((label) => `Every worker got the label ${label}, which a Pod requires.`),
      ...[...replaced].flatMap(([key, known]) =>
        [...known].map(([from, to]) => `Nodes with ${key}=${to} took the place of those with ${from}.`),
      ),
    ],
  }
}
