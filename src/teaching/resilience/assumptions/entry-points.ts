// What brings requests from outside the cluster: load balancers, Ingress controllers and Gateways.
import { addonPath } from "../../../core/base/addons.ts"
import { listAt, nameOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { isTypoOf } from "../../../core/base/spelling.ts"
import { gatewayGroup } from "../../../kubernetes/addons/gateway/types.ts"
import { kubectl } from "../../diagnosis/evidence.ts"
import { rulesOf } from "../../path/service/routes.ts"
import { groupOf, kindOf, namespaceOf } from "../manifest.ts"
import type { Draft } from "../pod-specs.ts"
import { fieldIn, type Preparation } from "./preparation.ts"
import { claimsIn } from "./references.ts"
import { routedServices, isRoute } from "./services.ts"

/** The kinds of the Gateway API that the simulated add-on has. */
export const isGatewayKind = (object: JsonObject): boolean =>
  groupOf(textAt(object, "apiVersion")) === gatewayGroup &&
  ["GatewayClass", "Gateway", "HTTPRoute", "ReferenceGrant"].includes(kindOf(object))

export const loadBalancerId = "load-balancer"

export function supplyEntryPoints(it: Preparation): void {
  for (const service of it.all("Service")) assumeExposure(it, service)
  for (const ingress of it.all("Ingress")) supplyIngressController(it, ingress)
  if (it.objects.some(isGatewayKind)) supplyGateways(it)
  for (const route of it.objects.filter(isRoute)) assumeAddresses(it, route)
}

const specOf = (object: Draft): Draft => (isObject(object["spec"]) ? object["spec"] : {})

function assumeExposure(it: Preparation, service: Draft): void {
  const [name, namespace] = [nameOf(service), namespaceOf(service)]
  const about = { symptoms: ["unreachable"], fields: [fieldIn(service, "spec.type")] } as const
  const command = kubectl(`get service ${name}`, namespace)
  const type = textAt(service, "spec", "type") || "ClusterIP"
  if (type === "LoadBalancer") {
    it.assume({
      ...about,
      id: loadBalancerId,
      text: "A cloud or MetalLB provides load balancers. On minikube, kind or kubeadm alone, EXTERNAL-IP stays <pending>.",
      command,
      symptoms: ["unreachable", "pending"],
      // Our clusters without a cloud have no disks either.
      control: it.objects.some((object) => claimsIn(object).length > 0) ? undefined : "withdraw",
    })
    for (const key of ["loadBalancerClass", "loadBalancerIP"]) delete specOf(service)[key]
  } else if (type === "NodePort") {
    const text =
      "Clients use a node's address and the nodePort, and can reach it. On minikube, kind or Docker Desktop, a node is not localhost."
    it.assume({ ...about, id: "node-port", text, command: "kubectl get nodes -o wide" })
  } else if (textAt(service, "spec", "clusterIP") === "None") {
    const text = `Clients of Service ${name} run inside the cluster, and use the Pods' own port. It is headless, so no port is translated.`
    it.assume({ ...about, id: `inside/${namespace}/${name}`, text, command })
  } else if (type === "ClusterIP" && !it.objects.flatMap(routedServices).some((backend) => backend.name === name)) {
    const ports = listAt(service, "spec", "ports").map(({ port }) => JSON.stringify(port))
    const text = `Clients of Service ${name} run inside the cluster${ports.length > 0 ? `, and use port ${ports.join(" or ")}` : ""}. A ClusterIP cannot be reached from outside.`
    it.assume({ ...about, id: `inside/${namespace}/${name}`, text, command })
  }
}

const nginxController = "k8s.io/ingress-nginx"

const usualClasses: readonly string[] = ["nginx", "traefik", "haproxy", "contour", "cilium"]

function supplyIngressController(it: Preparation, ingress: Draft): void {
  const annotated = textAt(ingress, "metadata", "annotations", "kubernetes.io/ingress.class")
  const name = textAt(ingress, "spec", "ingressClassName") || annotated
  const meant = usualClasses.find((usual) => isTypoOf(name, usual))
  const remark = meant ? ` Did you mean ${meant}?` : name === "nginx" ? "" : " Here, ingress-nginx took its place."
  const holds = it.assume({
    id: `IngressClass/${name}`,
    text:
      name === ""
        ? `An Ingress controller runs, and its class is the default. Ingress ${nameOf(ingress)} has no ingressClassName.`
        : `An Ingress controller for the class ${name} runs.${remark}`,
    command: "kubectl get ingressclass",
    symptoms: ["unreachable"],
    fields: [
      fieldIn(ingress, annotated ? "metadata.annotations[kubernetes.io/ingress.class]" : "spec.ingressClassName"),
    ],
    gate: { name: "route", word: name || "default class" },
    isSuspect: name === "" || meant !== undefined,
    control: "withdraw",
  })
  if (!holds) return
  it.commands.add(`kubectl apply -f ${addonPath("ingress-nginx")}`)
  for (const own of it.all("IngressClass")) it.leaveOut(own)
  if (name === "") specOf(ingress)["ingressClassName"] = "nginx"
  else if (name !== "nginx" && !it.supplied.some((each) => kindOf(each) === "IngressClass" && nameOf(each) === name))
    it.supply({
      apiVersion: "networking.k8s.io/v1",
      kind: "IngressClass",
      metadata: { name },
      spec: { controller: nginxController },
    })
}

function supplyGateways(it: Preparation): void {
  const own = it.objects.filter(isGatewayKind)
  const holds = it.assume({
    id: "gateway-api",
    text: "The Gateway API is installed, and a controller for the Gateway's class runs. Here, Orrery's took its place.",
    command: "kubectl get gatewayclass",
    symptoms: ["refused", "unreachable"],
    fields: own.map((object) => fieldIn(object, "apiVersion")),
    gate: { name: "route", word: "assumed" },
    control: "withdraw",
  })
  if (!holds) return
  it.commands.add(`kubectl apply -f ${addonPath("gateway")}`)
  for (const gatewayClass of it.all("GatewayClass")) it.leaveOut(gatewayClass)
  const gateways = own.filter((object) => kindOf(object) === "Gateway")
  for (const gateway of gateways) specOf(gateway)["gatewayClassName"] = "orrery"
  const supplied = new Set<string>()
  for (const route of it.all("HTTPRoute"))
    for (const parent of listAt(route, "spec", "parentRefs") as readonly Draft[]) {
      const [name, namespace] = [textAt(parent, "name"), textAt(parent, "namespace") || namespaceOf(route)]
      if (gateways.some((each) => nameOf(each) === name || isTypoOf(name, nameOf(each)))) continue
      const id = `Gateway/${namespace}/${name}`
      const isSupplied = it.assume({
        id,
        text: `Gateway ${name} exists in namespace ${namespace}, and its listener allows this route's namespace and host names.`,
        command: kubectl(`describe httproute ${nameOf(route)}`, namespaceOf(route)),
        symptoms: ["unreachable", "refused"],
        fields: [fieldIn(route, "spec.parentRefs")],
        gate: { name: "route", word: name },
        control: "withdraw",
      })
      if (!isSupplied) continue
      for (const key of ["sectionName", "port", "kind", "group"]) delete parent[key]
      const listeners = [{ name: "http", protocol: "HTTP", port: 80, allowedRoutes: { namespaces: { from: "All" } } }]
      const spec = { gatewayClassName: "orrery", listeners }
      if (!supplied.has(id))
        it.supply({ apiVersion: `${gatewayGroup}/v1`, kind: "Gateway", metadata: { name, namespace }, spec })
      supplied.add(id)
    }
}

const rewriteAnnotation = "nginx.ingress.kubernetes.io/rewrite-target"

/** What clients and the application must agree on with a route. No cluster can check these. */
function assumeAddresses(it: Preparation, route: JsonObject): void {
  if (!isObject(route["spec"])) return
  const rules = rulesOf(route)
  const id = `${kindOf(route)}/${namespaceOf(route)}/${nameOf(route)}`
  const command = kubectl(`describe ${kindOf(route).toLowerCase()} ${nameOf(route)}`, namespaceOf(route))
  const assume = (topic: string, path: string, text: string, isSuspect = false): void =>
    void it.assume({
      id: `${topic}/${id}`,
      text,
      command,
      symptoms: ["unreachable"],
      fields: [fieldIn(route, path)],
      isSuspect,
    })
  const empty = listAt(route, "spec", "rules").findIndex((rule) => kindOf(route) === "Ingress" && !rule["http"])
  if (empty >= 0 && !valueAt(route, ["spec", "defaultBackend"]))
    assume(
      "empty-rule",
      `spec.rules[${empty}]`,
      "This rule is meant to have no paths. `host` and `http` belong to one item of the list, with one dash.",
      true,
    )
  const rewrite = textAt(route, "metadata", "annotations", rewriteAnnotation)
  const rewriteField = `metadata.annotations[${rewriteAnnotation}]`
  const prefixed = rules.find(({ path }) => /\w/.test(path))
  const lacksGroup = rewrite.includes("$") && rules.find(({ path }) => !path.includes("("))
  if (lacksGroup)
    assume(
      "rewrite",
      rewriteField,
      `The application needs no part of the path. ${rewrite} is empty for ${lacksGroup.path}, which has no capture group.`,
      true,
    )
  else if (rewrite !== "" && !rewrite.includes("$"))
    assume(
      "rewrite",
      rewriteField,
      `The application serves only ${rewrite}. Every request is rewritten to it, also those for scripts and images.`,
      true,
    )
  else if (prefixed && rewrite === "" && !JSON.stringify(route).match(/rewrite|strip|middlewares/i))
    assume(
      "path",
      prefixed.fields.path,
      `The application itself serves paths below ${prefixed.path}. The route does not remove that prefix.`,
    )
  const named = rules.find(({ host }) => host !== "")
  if (named)
    assume(
      "host",
      named.fields.host,
      `${named.host} resolves to the controller's address, and clients ask for that name.`,
    )
  for (const [i, tls] of listAt(route, "spec", "tls").entries()) {
    const secret = textAt(tls, "secretName")
    const hosts = valueAt(tls, ["hosts"])
    const names = Array.isArray(hosts) ? ` for ${hosts.join(", ")}` : ""
    if (secret !== "")
      assume(
        `tls-${i}`,
        `spec.tls[${i}].secretName`,
        `Secret ${secret} in namespace ${namespaceOf(route)} has a valid certificate${names}.`,
      )
  }
}
