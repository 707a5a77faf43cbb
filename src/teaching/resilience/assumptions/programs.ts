// What only the real programs could confirm: whom they call, and who calls them.
import { callerOf } from "../../../core/api/calls/caller.ts"
import { callsIn } from "../../../core/api/calls/calls.ts"
import type { CallKind } from "../../../core/api/calls/contract.ts"
import { directoryOf } from "../../../core/api/calls/directory.ts"
import type { PodSource } from "../../../core/api/calls/given-texts.ts"
import { callsVariable } from "../../../core/api/calls/stated-calls.ts"
import type { Container } from "../../../core/api/kinds/core/pod/types.ts"
import { fromObject, matches, type SelectorObject } from "../../../core/api/selectors.ts"
import { listAt, nameOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { standIn } from "../../../machine/containers/images/index.ts"
import { kubectl, type Field } from "../../diagnosis/evidence.ts"
import { kindOf, namespaceOf } from "../manifest.ts"
import { containerPath, containersOf, podLabelsOf, type Draft } from "../pod-specs.ts"
import { isRelated } from "./likeness.ts"
import { assumeMounts } from "./mounts.ts"
import { fieldIn, type Preparation, type Workload } from "./preparation.ts"
import { selects } from "./services.ts"

export function assumeAboutPrograms(it: Preparation): void {
  for (const workload of it.workloads) {
    assumeMounts(it, workload)
    assumeService(it, workload)
    for (const call of callsOf(it, workload)) assumeCall(it, workload, call)
  }
  for (const policy of it.all("NetworkPolicy")) assumeAllowed(it, policy)
}

function assumeService(it: Preparation, { object, spec, field }: Workload): void {
  const container = listAt(spec, "containers").find((each) => listAt(each, "ports").some(({ hostPort }) => !hostPort))
  const services = it.all("Service")
  // A Service that selects nothing is a fault of its own.
  const isServed = services.some(
    (service) => selects(service, object) || !it.workloads.some((each) => selects(service, each.object)),
  )
  if (!container || isServed || spec["hostNetwork"] || kindOf(object).endsWith("Job")) return
  it.assume({
    id: `service-for/${namespaceOf(object)}/${nameOf(object)}`,
    text: `No Service in the text selects the Pods of ${nameOf(object)}. Either one exists elsewhere, or nothing needs to reach them.`,
    command: kubectl("get services -o wide", namespaceOf(object)),
    symptoms: ["unreachable"],
    fields: [field(`${containerPath(spec, container)}.ports`)],
    isSuspect: true,
  })
}

/** An address that a container is given. */
interface Call {
  /** The variable, flag or key that has it. */
  readonly variable: string
  readonly host: string
  readonly port: number | undefined
  readonly field: Field
  /** Set if a stand-in would make the call. */
  readonly standIn?: Draft
}

const isMade = (kind: CallKind): boolean => kind === "needed" || kind === "start"

function callsOf(it: Preparation, { object, spec, field }: Workload): readonly Call[] {
  const namespace = namespaceOf(object)
  const sources = new Map<string, JsonObject>(
    ["ConfigMap", "Secret"].flatMap((kind) =>
      it.all(kind).map((each) => [`${kind.toLowerCase()}s/${namespaceOf(each)}/${nameOf(each)}`, each] as const),
    ),
  )
  const pod = { metadata: { name: nameOf(object), namespace, labels: podLabelsOf(object) }, spec } as PodSource
  const callsOfContainer = callsIn(directoryOf(it.objects))
  return containersOf(spec).flatMap((container) =>
    callsOfContainer(callerOf(pod, container as Container, { object: (key) => sources.get(key) }))
      // The other addresses of a file are mostly links and defaults, and those of a Secret must not be shown.
      .filter(
        ({ kind, address: { origin } }) =>
          isMade(kind) || (origin.type === "variable" && origin.source?.kind !== "Secret"),
      )
      .map(({ kind, address: { host, port, origin, setting } }): Call => {
        const source = origin.source && sources.get(origin.source.key)
        const place = source
          ? fieldIn(source, origin.field)
          : field(`${containerPath(spec, container)}.${origin.field}`)
        return {
          variable: origin.type === "variable" ? origin.name : setting || origin.name,
          host,
          port,
          field: place,
          ...(isMade(kind) && standIn(textAt(container, "image")) && { standIn: container }),
        }
      }),
  )
}

function assumeCall(it: Preparation, workload: Workload, call: Call): void {
  const doubt = objectionTo(it, workload, call)
  if (doubt === undefined) return
  const { variable, host, port, field } = call
  it.assume({
    id: `call/${variable}/${host}`,
    text: `${host}${port === undefined ? "" : `:${port}`}, the address in ${variable}, answers the Pods of ${nameOf(workload.object)}.${doubt && ` ${doubt}`}`,
    command: kubectl("get services", namespaceOf(workload.object)),
    symptoms: ["crash", "unreachable", "unready"],
    fields: [field],
    isSuspect: doubt !== "",
    changesInput: true,
  })
  if (call.standIn) assumeAnswered(call.standIn, host)
}

/** Makes the assumption true for a stand-in, which would otherwise call the address and fail. */
function assumeAnswered(container: Draft, host: string): void {
  const env = listAt(container, "env")
  const stated = textAt(
    env.findLast(({ name }) => name === callsVariable),
    "value",
  )
  const others = env.filter(({ name }) => name !== callsVariable)
  container["env"] = [...others, { name: callsVariable, value: `${stated && `${stated},`}${host}=outside` }]
}

/** What in the text speaks against an address. "" if nothing does, and undefined if the text itself has it. */
function objectionTo(it: Preparation, { object, spec }: Workload, { host, port }: Call): string | undefined {
  const services = it.all("Service").filter((service) => !selects(service, object))
  const portsOf = (service: JsonObject): readonly unknown[] =>
    listAt(service, "spec", "ports").map((each) => each["port"])
  if (host === "localhost" || host === "127.0.0.1") {
    const other = services.find((service) => port === undefined || portsOf(service).includes(port))
    const isAlone = listAt(spec, "containers").length === 1
    return isAlone
      ? `In a Pod, ${host} is the Pod itself.${other ? ` The text has Service ${nameOf(other)}.` : ""}`
      : undefined
  }
  const [name = "", namespace = namespaceOf(object)] = host.split(".")
  const named = it.all("Service").filter((service) => host.split(".").slice(0, 2).includes(nameOf(service)))
  const service = named.find((each) => nameOf(each) !== name || namespaceOf(each) === namespace)
  if (service)
    return port === undefined || portsOf(service).includes(port) || textAt(service, "spec", "clusterIP") === "None"
      ? undefined
      : `Service ${nameOf(service)} has only port ${portsOf(service).join(", ")}.`
  const isInternal = !host.includes(".") || /\.svc\b/.test(host)
  if (named[0] && isInternal)
    return `The text has Service ${name} in namespace ${namespaceOf(named[0])}, not in ${namespace}.`
  const similar = isInternal ? services.find((each) => isRelated(name, nameOf(each))) : undefined
  if (similar) return `The text has no Service of that name, but has ${nameOf(similar)}.`
  return it.workloads.some((each) => nameOf(each.object) === host)
    ? "Only a Service gets a DNS name, and the text has none of that name."
    : ""
}

function assumeAllowed(it: Preparation, policy: JsonObject): void {
  const selector = fromObject((valueAt(policy, ["spec", "podSelector"]) ?? {}) as SelectorObject)
  const isolated = it.workloads.filter(
    ({ object }) =>
      selector.ok && namespaceOf(object) === namespaceOf(policy) && matches(selector.value, podLabelsOf(object)),
  )
  const limitsEgress = (each: JsonObject): boolean => /"[eE]gress"/.test(JSON.stringify(each["spec"]))
  const allowsDns = it
    .all("NetworkPolicy")
    .flatMap((each) => listAt(each, "spec", "egress"))
    .some(
      (rule) =>
        listAt(rule, "ports").some(({ port }) => port === 53) ||
        (!rule["ports"] && !JSON.stringify(rule).match(/^\{"to":\[\{"podSelector"/)),
    )
  const blocksDns = limitsEgress(policy) && !allowsDns
  const whom = isolated.length > 0 ? ` of ${isolated.map(({ object }) => nameOf(object)).join(", ")}` : ""
  it.assume({
    id: `policy/${namespaceOf(policy)}/${nameOf(policy)}`,
    text: `NetworkPolicy ${nameOf(policy)} allows the connections that the Pods${whom} need. They were not tested.${blocksDns ? " No rule allows DNS, on port 53." : ""}`,
    command: kubectl(`describe networkpolicy ${nameOf(policy)}`, namespaceOf(policy)),
    symptoms: ["unreachable", "crash"],
    fields: [fieldIn(policy, "spec")],
    isSuspect: blocksDns,
  })
  it.assume({
    id: "policies-enforced",
    text: "The network plugin enforces NetworkPolicies. Flannel does not, and minikube and some managed clusters do not by default.",
    command: "kubectl get daemonsets -A",
    symptoms: ["unreachable"],
    fields: [fieldIn(policy, "kind")],
  })
}
