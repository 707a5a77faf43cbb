import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"

/** Describes the changes to a workload, Pod or namespace: replica counts, conditions, owners, revision and deletion. */
export function describeWorkload(now: JsonObject, before: JsonObject | undefined): string {
  const [old, present] = [before ? factsOf(before) : {}, factsOf(now)]
  const names = [...new Set([...Object.keys(present), ...Object.keys(old)])]
  return names
    .flatMap((name) =>
      present[name] === old[name] ? [] : [present[name] === undefined ? `-${name}` : `${name} ${present[name]}`],
    )
    .join(", ")
}

const counts = [
  "replicas",
  "updatedReplicas",
  "readyReplicas",
  "availableReplicas",
  "unavailableReplicas",
  "terminatingReplicas",
]

function factsOf({ kind, metadata, spec, status }: JsonObject): Record<string, string> {
  const [observed, meta, desired] = [asObject(status), asObject(metadata), asObject(spec)]
  const owners = asList(meta["ownerReferences"]).map((owner) => asObject(owner)["name"])
  const facts: Record<string, Json | undefined> = {
    wants: kind === "Pod" ? undefined : desired["replicas"],
    owner: owners.length > 0 ? owners.map(textOf).join(" ") : undefined,
    revision: asObject(meta["annotations"])["deployment.kubernetes.io/revision"],
    finalizers: asList(meta["finalizers"]).map(textOf).join(" ") || undefined,
    going: meta["deletionTimestamp"] === undefined ? undefined : true,
    phase: observed["phase"],
    generation: observed["observedGeneration"],
  }
  for (const name of counts) facts[name.replace(/Replicas$/, "")] = observed[name]
  for (const condition of asList(observed["conditions"]).map(asObject))
    facts[textOf(condition["type"])] =
      `${textOf(condition["status"])}${condition["reason"] === undefined ? "" : `(${textOf(condition["reason"])})`}`
  return Object.fromEntries(
    Object.entries(facts).flatMap(([name, value]) => (value === undefined ? [] : [[name, textOf(value)]])),
  )
}

const textOf = (value: Json | undefined): string => (typeof value === "string" ? value : JSON.stringify(value ?? null))
const asObject = (value: Json | undefined): JsonObject => (isObject(value) ? value : {})
const asList = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? (value as readonly Json[]) : [])
