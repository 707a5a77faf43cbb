import { listAt, textsAt } from "../../base/json-path.ts"
import type { JsonObject } from "../../base/json.ts"
import { memoised } from "../../base/memo.ts"
import { isSidecar, type Container } from "../kinds/core/pod/types.ts"
import { controllerOf } from "../meta.ts"
import { lacksSource } from "../variables.ts"
import { addressesIn } from "./addresses.ts"
import type { Caller } from "./contract.ts"
import { givenTextsOf, type GivenText, type PodSource, type Surroundings } from "./given-texts.ts"
import { callsVariable, readStatedCalls } from "./stated-calls.ts"

/** The Pods of a workload are given the same texts, and diagnoses read them again and again. */
const addressesInJson = memoised((json) => addressesIn(JSON.parse(json) as readonly GivenText[]), 200, 200_000)

/** Reads the addresses that a container is given, and what its ORRERY_CALLS says about them. */
export function callerOf(pod: PodSource, container: Container, surroundings: Surroundings): Caller {
  const texts = givenTextsOf(pod, container, surroundings)
  const commandLine = texts.flatMap(({ text, origin }) => (origin.type === "command" ? text : [])).join(" ")
  const referenced = new Set(Array.from(commandLine.matchAll(/\$\{?(\w+)/g), ([, name]) => name))
  const aliases = listAt(pod.spec as JsonObject, "hostAliases").flatMap((alias) => textsAt(alias, "hostnames"))
  const addresses = addressesInJson(JSON.stringify(texts.filter(({ origin }) => !origin.name.startsWith("ORRERY_"))))
    .filter(({ host }) => !aliases.includes(host))
    .map((address) => (referenced.has(address.origin.name) ? { ...address, isInCommand: true as const } : address))
  const statement = texts.find(({ origin }) => origin.type === "variable" && origin.name === callsVariable)
  const isComplete = !statement || !lacksSource(pod, container, surroundings)
  return {
    namespace: pod.metadata.namespace ?? "default",
    workload: workloadOf(pod),
    container: container.name,
    role: roleOf(pod, container),
    labels: pod.metadata.labels ?? {},
    addresses,
    ...readStatedCalls(statement?.text ?? "", { addresses, isComplete }),
  }
}

/** A ReplicaSet is named after its Deployment, and a Job after its CronJob. */
function workloadOf(pod: PodSource): string {
  const { kind, name = pod.metadata.name } = controllerOf(pod) ?? {}
  const hash = pod.metadata.labels?.["pod-template-hash"]
  if (kind === "ReplicaSet" && hash && name.endsWith(`-${hash}`)) return name.slice(0, -hash.length - 1)
  return kind === "Job" ? name.replace(/-\d{8}$/, "") : name
}

function roleOf(pod: PodSource, container: Container): Caller["role"] {
  const containersAt = (field: string): readonly JsonObject[] => listAt(pod.spec as JsonObject, field)
  const hasPorts = (each: JsonObject): boolean => listAt(each, "ports").length > 0
  if (containersAt("initContainers").some(({ name }) => name === container.name))
    return isSidecar(container) ? "sidecar" : "init"
  if (controllerOf(pod)?.kind === "Job") return "job"
  return !hasPorts(container as JsonObject) && containersAt("containers").some(hasPorts) ? "sidecar" : "main"
}
