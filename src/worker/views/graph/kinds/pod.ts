import { isSidecar, type Container, type Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { podRequests } from "../../../../core/api/rules/pod-requests.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { formatQuantity, milliQuantity, quantityOf } from "../../../../core/base/quantity.ts"
import { statusOf } from "../../../../teaching/diagnosis/facts/pod-case.ts"
import type { Fact, GraphObject } from "../../../protocol/diagram.ts"
import { nodeStatus } from "../../node-view.ts"
import { viewPod } from "../../pod-view.ts"
import { extendedAmounts, extendedRequestedBy, hasEnded, requestedBy } from "../allocation.ts"
import type { GraphKind } from "../contract.ts"
import { placementRule } from "../placement-rule.ts"
import { podDependencies, type Dependency } from "../pod-dependencies.ts"
import { podRevision } from "../pod-revision.ts"
import { shortDigest, shortImage } from "../replicas.ts"

export const pod: GraphKind<Pod> = {
  kind: "Pod",
  plural: "pods",
  role: "pod",
  describe(object, index, { key }) {
    const nodeObject = index.all.get(`nodes/${object.spec.nodeName}`) as JsonObject | undefined
    const isUnreachable = nodeObject !== undefined && nodeStatus(nodeObject) === "unknown"
    const { look, status, ready, node, ip, restarts, standIn } = viewPod(key, object, 0, isUnreachable)
    const revision = podRevision(object, index)
    return {
      look,
      status: status.startsWith("Init:") ? status : `${status} ${ready}`,

      detail: detailOf(object) ?? (object.metadata.ownerReferences?.length ? undefined : { say: "noOwner" }),
      placement: placementRule(object),
      revision: revision?.number === 1 && revision.stage === "current" ? undefined : revision,
      pod: { node, ip, restarts, standIn },
      requested: requestedBy(object),
      requestedExtended: extendedRequestedBy(object),
      facts: factsOf(object),
      references: [...podDependencies(object), ...pullSecretsOf(object), accountOf(object)]
        .filter((dependency) => !dependency.optional || index.all.has(dependency.key))
        .map((dependency) => ({ key: dependency.key, type: "uses" })),
    }
  },
}

/** Optional, because the kubelet tries a pull without them. */
const pullSecretsOf = ({ metadata, spec }: Pod): readonly Dependency[] =>
  (spec.imagePullSecrets ?? []).map(({ name = "" }) => ({
    key: `secrets/${metadata.namespace}/${name}`,
    kind: "Secret",
    name,
    optional: true,
  }))

/** Optional, because a running Pod outlives its ServiceAccount. */
function accountOf({ metadata, spec: { serviceAccountName: name = "" } }: Pod): Dependency {
  return { key: `serviceaccounts/${metadata.namespace}/${name}`, kind: "ServiceAccount", name, optional: true }
}

function detailOf(object: Pod): Fact | undefined {
  const { nodeName, containers, initContainers = [] } = object.spec
  if (!nodeName) return object.status.conditions?.length ? requestsOf(object) : undefined
  const init = initContainers.find(
    (each) => !isSidecar(each) && statusOf({ pod: object, container: each })?.state?.running,
  )
  if (init) return { say: "initialising", about: { name: init.name } }
  // Every new Pod waits for its probe, so this is no problem in itself.
  const awaitsProbe = (container: Container): boolean => {
    const status = statusOf({ pod: object, container })
    return container.readinessProbe !== undefined && status?.started === true && !status.ready
  }
  if (containers.some(awaitsProbe)) return { say: "readinessFailing" }
  const names = containers.map(({ name }) => name).join(", ")
  const sidecars = initContainers.filter(isSidecar).map(({ name }) => name)
  if (sidecars.length > 0) return { say: "withSidecars", about: { names, sidecars: sidecars.join(", ") } }
  return containers.length > 1 ? { say: "containers", about: { names } } : undefined
}

/** Labels that controllers and admission add. They would crowd out those that selectors use. */
const generatedLabel =
  /^(pod-template-(hash|generation)|controller-(revision-hash|uid)|(topology|statefulset|apps|batch)\.kubernetes\.io\/.*)$/

function factsOf(object: Pod): NonNullable<GraphObject["facts"]> {
  const { labels = {}, ownerReferences = [] } = object.metadata
  const { containers, priority = 0 } = object.spec
  const owner = ownerReferences.find(({ controller }) => controller)
  const own = Object.entries(labels).filter(([name]) => !generatedLabel.test(name))
  return {
    labels: own.map(([name, value]) => `${name}=${value}`).join(", "),
    ports: containers.flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort)).join(", "),
    requests: requestedAmounts(object),
    limits: containers
      .flatMap(({ resources }) => Object.entries(resources?.limits ?? {}).map((limit) => limit.join(" ")))
      .join(", "),
    priority: String(priority),
    images: containers.map(({ image }) => shortImage(image)).join(", "),
    digests: containers
      .flatMap((each) => shortDigest(statusOf({ pod: object, container: each })?.imageID) || [])
      .join(", "),
    owner: owner ? `${owner.kind} ${owner.name}` : "",
  }
}

function requestsOf(object: Pod): Fact | undefined {
  const amounts = requestedAmounts(object)
  return amounts === "" ? undefined : { say: "requests", about: { amounts } }
}

function requestedAmounts(object: Pod): string {
  // A deleted Pod whose containers have exited still reads "Terminating", but its node's meter no longer counts it.
  if (object.metadata.deletionTimestamp && hasEnded(object)) return ""
  const requests = podRequests(object)
  const { cpu, memory } = requests
  // A valid quantity such as 1e400 is too large for a number.
  const amounts = [
    ...(cpu && Number.isSafeInteger(cpu) ? [`cpu ${formatQuantity(milliQuantity(cpu))}`] : []),
    ...(memory && Number.isSafeInteger(memory) ? [`memory ${formatQuantity(quantityOf(memory, "BinarySI"))}`] : []),
    ...extendedAmounts(requests).map(([name, amount]) => `${name} ${amount}`),
  ]
  return amounts.join(", ")
}
