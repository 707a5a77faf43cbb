// Supplies what is missing between a route and its Pods, unless the text has something that was meant to be there.
import { fromMap, matches, type Labels } from "../../../core/api/selectors.ts"
import { coversAddress } from "../../../core/base/cidr.ts"
import { groupBy } from "../../../core/base/group.ts"
import { listAt, nameOf, textAt, textsAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { isTypoOf } from "../../../core/base/spelling.ts"
import { serviceCidr } from "../../../kubernetes/apiserver/services/ranges.ts"
import { kubectl, labelTexts, type Field } from "../../diagnosis/evidence.ts"
import { rulesOf } from "../../path/service/routes.ts"
import { kindOf, namespaceOf, qualifiedName } from "../manifest.ts"
import { containersOf, podLabelsOf, podSpecOf, type Draft } from "../pod-specs.ts"
import { alternativeAmong, isRelated } from "./likeness.ts"
import { fieldIn, type Preparation } from "./preparation.ts"

export const isRoute = (object: JsonObject): boolean => ["Ingress", "HTTPRoute"].includes(kindOf(object))

export interface Backend {
  readonly namespace: string
  readonly name: string
  readonly port: number | string | undefined
  readonly field: Field
}

/** The Services that a route sends requests to. */
export function routedServices(object: JsonObject): readonly Backend[] {
  if (!isRoute(object) || !isObject(object["spec"])) return []
  const route = { ...object, metadata: { name: nameOf(object), namespace: namespaceOf(object) } }
  return rulesOf(route)
    .map(({ service, fields }) => ({ ...service, field: fieldIn(object, fields.service) }))
    .filter(({ name }) => name !== "")
}

function selectorOf(service: JsonObject): Labels | undefined {
  const selector = kindOf(service) === "Service" ? valueAt(service, ["spec", "selector"]) : undefined
  const isUsed =
    isObject(selector) && Object.keys(selector).length > 0 && textAt(service, "spec", "type") !== "ExternalName"
  return isUsed ? (selector as Labels) : undefined
}

/** Labels that controllers add to their Pods. */
const addedLabel = /^(statefulset|apps|batch)\.kubernetes\.io\/|^(job-name|pod-template-hash|controller-revision-hash)$/

export function selectsLabelsOf(service: JsonObject, workload: JsonObject): boolean {
  const selector = selectorOf(service)
  if (!selector || !podSpecOf(workload)) return false
  const own = Object.entries(selector).filter(([key]) => !addedLabel.test(key))
  if (own.length === 0) return Object.values(selector).some((value) => value.startsWith(nameOf(workload)))
  return matches(fromMap(Object.fromEntries(own)), podLabelsOf(workload))
}

export const selects = (service: JsonObject, workload: JsonObject): boolean =>
  namespaceOf(service) === namespaceOf(workload) && selectsLabelsOf(service, workload)

function dropAddressFamilies(it: Preparation, service: Draft): void {
  const spec = service["spec"]
  if (textAt(spec, "ipFamilyPolicy") !== "RequireDualStack" && !textsAt(spec, "ipFamilies").includes("IPv6")) return
  const holds = it.assume({
    id: "ipv6",
    text: "The cluster has IPv6 addresses for Services. Here, they have only IPv4.",
    command: "kubectl get servicecidr",
    symptoms: ["refused"],
    fields: [fieldIn(service, "spec.ipFamilyPolicy")],
    control: "withdraw",
  })
  if (holds) for (const key of ["ipFamilyPolicy", "ipFamilies"]) delete (spec as Draft)[key]
}

/** An address from another cluster's range. */
export function dropForeignAddresses(it: Preparation): void {
  for (const service of it.all("Service")) {
    dropAddressFamilies(it, service)
    const address = textAt(service, "spec", "clusterIP")
    if (!/^[\d.]+$/.test(address) || coversAddress(serviceCidr, address)) continue
    const holds = it.assume({
      id: `cluster-ip/${address}`,
      text: `${address} is free, and in the cluster's range for Services. Here, Service ${nameOf(service)} got another address.`,
      command: "kubectl get servicecidr",
      symptoms: ["refused"],
      fields: [fieldIn(service, "spec.clusterIP")],
      control: "withdraw",
    })
    if (holds) for (const key of ["clusterIP", "clusterIPs"]) delete (service["spec"] as Draft)[key]
  }
}

/** The first port for those that a Service or route knows only by name. */
const namedPortsFrom = 18_000

function podsFor(service: JsonObject, labels: Labels): JsonObject {
  const byTarget = groupBy(listAt(service, "spec", "ports"), ({ port, targetPort = port }) =>
    JSON.stringify(targetPort),
  )
  const distinct = [...byTarget.values()].flatMap((same) => same.slice(0, 1))
  const ports = distinct.map(({ targetPort, port, protocol = "TCP" }, i) =>
    typeof targetPort === "string" && !/^\d+$/.test(targetPort)
      ? { name: targetPort, containerPort: namedPortsFrom + i, protocol }
      : { containerPort: Number(targetPort ?? port), protocol },
  )
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: `${nameOf(service).slice(0, 50)}-assumed`, namespace: namespaceOf(service), labels },
    spec: { containers: [{ name: "server", image: "local.example.com/server:1", ports }] },
  }
}

/** The Services that routes name. */
export function supplyBackends(it: Preparation): void {
  const backends = it.objects.flatMap(routedServices)
  const isSame = ({ namespace, name }: Backend, service: JsonObject): boolean =>
    nameOf(service) === name && namespaceOf(service) === namespace
  const unused = it.all("Service").filter((service) => !backends.some((backend) => isSame(backend, service)))
  const missing = backends.filter((backend) => !it.all("Service").some((service) => isSame(backend, service)))
  for (const same of groupBy(missing, ({ namespace, name }) => `${namespace}/${name}`).values()) {
    const { namespace, name } = same[0] as Backend
    if (unused.some((service) => isTypoOf(name, nameOf(service)))) continue
    const ports = [...new Set(same.map(({ port = 80 }) => port))]
    const hint = alternativeAmong(unused, name)
    const holds = it.assume({
      id: `Service/${namespace}/${name}`,
      text: `Service ${name} exists in namespace ${namespace}, with port ${ports.join(", ")} and ready Pods.${hint}`,
      command: kubectl(`describe service ${name}`, namespace),
      symptoms: ["unreachable"],
      fields: same.map(({ field }) => field),
      gate: { name: "service", word: name },
      isSuspect: hint !== "",
      control: "withdraw",
    })
    if (!holds) continue
    const portOf = (port: string | number, i: number): Json =>
      typeof port === "number" ? { name: `port-${port}`, port } : { name: port, port: namedPortsFrom + i }
    const selector = { assumed: name }
    const service = {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name, namespace },
      spec: { selector, ports: ports.map(portOf) },
    }
    it.supply(service, podsFor(service, selector))
  }
}

/** How likely it is that a Service was written for a workload that it does not select. */
function likelihoodOf(it: Preparation, service: JsonObject, workload: JsonObject): "certain" | "possible" | undefined {
  if (kindOf(workload).endsWith("Job")) return undefined
  const [selector, labels] = [selectorOf(service) ?? {}, podLabelsOf(workload)]
  const services = it.all("Service").filter(selectorOf)
  const isServed = services.some((each) => selects(each, workload))
  if (selectsLabelsOf(service, workload)) return isServed ? undefined : "certain"
  if (namespaceOf(service) !== namespaceOf(workload)) return undefined
  const wrong = Object.entries(selector).filter(([key, value]) => labels[key] !== value)
  if (wrong.every(([key, value]) => isTypoOf(value, labels[key] ?? ""))) return "certain"
  if (isServed) return undefined
  const ports = containersOf(podSpecOf(workload) ?? {}).flatMap((container) => listAt(container, "ports"))
  const hasPort = listAt(service, "spec", "ports").some(({ port, targetPort = port }) =>
    ports.some(({ name, containerPort }) => targetPort === name || targetPort === containerPort),
  )
  const offered = [...Object.values(labels), nameOf(workload)]
  const isAlike = [...Object.values(selector), nameOf(service)].some((a) => offered.some((b) => isRelated(a, b)))
  const isOnlyPair = services.length === 1 && it.workloads.length === 1
  // A custom resource that was left out may make the Pods.
  const isAlone = !it.assumptions.some(({ id }) => id.startsWith("kind/"))
  if (isAlike && isAlone && (hasPort || isOnlyPair)) return "certain"
  return isAlike || hasPort || isOnlyPair ? "possible" : undefined
}

/** The Pods of a Service that was pasted without them. */
export function supplyPods(it: Preparation): void {
  for (const service of it.all("Service")) {
    const selector = selectorOf(service)
    const objects = it.workloads.map(({ object }) => object)
    if (
      !selector ||
      objects.some((object) => selects(service, object) || likelihoodOf(it, service, object) === "certain")
    )
      continue
    const other = objects.find((object) => likelihoodOf(it, service, object))
    const hint = other
      ? ` Those of ${nameOf(other)} have ${labelTexts(podLabelsOf(other)).join(",") || "no labels"}, so the Service does not select them.`
      : ""
    const labels = labelTexts(selector).join(",")
    const ports = listAt(service, "spec", "ports").map(({ port, targetPort = port }) => JSON.stringify(targetPort))
    const holds = it.assume({
      id: `pods/${qualifiedName(nameOf(service), namespaceOf(service))}`,
      text: `Ready Pods with the labels ${labels} run in namespace ${namespaceOf(service)}${ports.length > 0 ? `, and listen on port ${ports.join(", ")}` : ""}.${hint}`,
      isSuspect: other !== undefined,
      command: kubectl(`get pods -l ${labels}`, namespaceOf(service)),
      symptoms: ["unreachable"],
      fields: [fieldIn(service, "spec.selector")],
      gate: { name: "pods", word: "assumed" },
      control: "withdraw",
    })
    if (holds) it.supply(podsFor(service, selector))
  }
}

/** A Service without a selector leads wherever its hand-made endpoints say. */
export function assumeEndpoints(it: Preparation): void {
  for (const service of it
    .all("Service")
    .filter((each) => !selectorOf(each) && textAt(each, "spec", "type") !== "ExternalName")) {
    const name = nameOf(service)
    const lists = [...it.all("Endpoints"), ...it.all("EndpointSlice")].filter((each) => nameOf(each).startsWith(name))
    const offered = lists.flatMap((each) => [each, ...listAt(each, "subsets")]).flatMap((each) => listAt(each, "ports"))
    const unmatched = listAt(service, "spec", "ports").find(
      (port) => !offered.some((each) => textAt(each, "name") === textAt(port, "name")),
    )
    const doubt =
      lists.length === 0
        ? it.workloads.length > 0 && " It has no selector, so it does not select the text's Pods."
        : unmatched && ` No port of its endpoints has the name of its own, "${textAt(unmatched, "name")}".`
    it.assume({
      id: `endpoints/${namespaceOf(service)}/${name}`,
      text: `Service ${name} has endpoints that were made by hand, and that answer.${doubt || ""}`,
      command: kubectl(`describe service ${name}`, namespaceOf(service)),
      symptoms: ["unreachable"],
      fields: [fieldIn(service, "spec.ports")],
      isSuspect: Boolean(doubt),
    })
  }
}
