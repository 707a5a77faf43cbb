// What only the real programs could confirm: whom they call, and who calls them.
import { fromObject, matches, type SelectorObject } from "../../../core/api/selectors.ts"
import { listAt, nameOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { kubectl, type Field } from "../../diagnosis/evidence.ts"
import { kindOf, namespaceOf } from "../manifest.ts"
import { containerPath, containersOf, podLabelsOf } from "../pod-specs.ts"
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

/** An address in a variable. */
interface Call {
  readonly variable: string
  readonly host: string
  readonly port: number | undefined
  readonly field: Field
}

const addressVariable = /(HOST(NAME)?|URL|URI|ADDR(ESS)?|SERVERS?|ENDPOINT|CONNECTION_?STRING)$/i
const ownAddress = /LISTEN|BIND|ADVERTISE|ALLOWED|PUBLIC|EXTERNAL|ROOT|BASE|^(HOST(NAME)?|SERVER_\w+)$/i
const address = /^(?:[\w:+]+:\/\/(?:[^@/]*@)?)?([a-z][\w.-]*|127\.0\.0\.1)(?::(\d+))?(?:[/?,;]|$)/

function callsOf(it: Preparation, { object, spec, field }: Workload): readonly Call[] {
  const own = containersOf(spec).flatMap((container) =>
    listAt(container, "env").map((entry) => {
      const variable = textAt(entry, "name")
      return {
        variable,
        value: textAt(entry, "value"),
        field: field(`${containerPath(spec, container)}.env[${variable}].value`),
      }
    }),
  )
  const used = JSON.stringify(containersOf(spec).map(({ env, envFrom }) => [env, envFrom]))
  const shared = it
    .all("ConfigMap")
    .filter((map) => namespaceOf(map) === namespaceOf(object) && used.includes(`"${nameOf(map)}"`))
    .flatMap((map) =>
      Object.keys(isObject(map["data"]) ? map["data"] : {}).map((variable) => ({
        variable,
        value: textAt(map, "data", variable),
        field: fieldIn(map, `data[${variable}]`),
      })),
    )
  return [...own, ...shared].flatMap(({ variable, value, field: place }) => {
    const [, host, port] = (addressVariable.test(variable) && !ownAddress.test(variable) && address.exec(value)) || []
    return host === undefined
      ? []
      : [{ variable, host, port: port === undefined ? undefined : Number(port), field: place }]
  })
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
