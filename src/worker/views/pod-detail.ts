import {
  isSidecar,
  type Container,
  type ContainerStatus,
  type Pod,
  type Probe,
} from "../../core/api/kinds/core/pod/types.ts"
import type { ResourceList } from "../../core/api/rules/resources.ts"
import { contextOf } from "../../teaching/diagnosis/blockers.ts"
import { causeOnCard } from "../../teaching/diagnosis/card.ts"
import { statusOf, type PodCase } from "../../teaching/diagnosis/facts/pod-case.ts"
import type { ClusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { reasonsOfContainer } from "../../teaching/diagnosis/rules/pod/containers.ts"
import type { ContainerDetail, DiagramRequest, Look, PodDetail, VolumeDetail } from "../protocol/diagram.ts"
import type { Degradations } from "./degradations.ts"
import { diagnosed } from "./graph/diagnosed.ts"
import { describeObject } from "./graph/graph.ts"
import { ObjectIndex, podKey } from "./graph/object-index.ts"
import {
  declaredVolumes,
  environmentDependencies,
  missingDependency,
  volumeDependencies,
} from "./graph/pod-dependencies.ts"
import { podOfNewestRevision } from "./graph/pod-revision.ts"
import { shortImage } from "./graph/replicas.ts"
import type { PortReader } from "./listening-ports.ts"
import { abbreviated } from "./marks/containers.ts"
import type { ObjectTracker } from "./object-changes.ts"
import { viewPodProcesses } from "./pod-processes.ts"
import { lastRestartOf, lastResult } from "./probes.ts"

interface PodOptions extends Pick<DiagramRequest, "withoutCauses" | "hiddenNames"> {
  /** Undefined if the machines' real state is hidden. */
  readonly ports?: PortReader | undefined
}

/** The inside of the selected Pod, or of a Pod of the selected or the first visible workload, of its newest revision. */
export function viewPodDetail(
  objects: ObjectTracker,
  cluster: ClusterSnapshot,
  selection: string | undefined,
  hiddenNamespaces: readonly string[],
  degradations: Degradations = {},
  { withoutCauses = false, hiddenNames = [], ports }: PodOptions = {},
): PodDetail | null {
  const index = new ObjectIndex(objects.all)
  const pods = index.pods.toSorted((a, b) => (podKey(a) < podKey(b) ? -1 : 1))
  const ownersOf = (each: Pod): readonly string[] => index.ancestry(podKey(each))
  const isVisible = (each: Pod): boolean =>
    !hiddenNamespaces.includes(each.metadata.namespace ?? "") &&
    !ownersOf(each).some((key) => hiddenNames.includes(key.slice(key.indexOf("/") + 1)))
  const podsOf = (key = ""): readonly Pod[] => pods.filter((each) => ownersOf(each).includes(key))
  const [selected, first] = [podsOf(selection), pods.find(isVisible)]
  const candidates = selected.length > 0 ? selected : podsOf(first && ownersOf(first).at(-1))
  const pod = podOfNewestRevision(candidates, index)
  const object = pod && describeObject(podKey(pod), objects, index)?.object
  if (!pod || !object) return null
  const { initContainers = [], containers, ephemeralContainers = [] } = pod.spec
  const owner = index.owner(pod)
  const degraded = degradations[pod.metadata.uid ?? ""] ?? []
  const ctx = contextOf(withoutCauses ? { ...cluster, runtime: undefined } : cluster)
  const view = (container: Container, type: ContainerDetail["type"]): ContainerDetail =>
    viewContainer({ pod, container, ctx }, type)
  const volumes = viewVolumes(pod, index)
  return {
    object: withoutCauses ? withoutProblem(object) : diagnosed(object, ctx),
    owner: owner ? `${owner.kind} ${owner.metadata.name}` : "",
    containers: [
      ...initContainers.map((each) => view(each, isSidecar(each) ? "sidecar" : "init")),
      ...containers.map((each) => view(each, "app")),
      ...ephemeralContainers.map((each) => view(each, "ephemeral")),
    ].map((each) => {
      if (withoutCauses) return withoutProblem(each)
      const own = degraded.find(({ container = each.name }) => container === each.name)
      const problem = each.problem ?? (own && { say: own.kind })
      return { ...each, problem, listening: ports?.(pod, each.name) ?? [] }
    }),
    volumes: withoutCauses ? volumes.map(withoutProblem) : volumes,
    processes: viewPodProcesses(pod),
  }
}

const withoutProblem = <Card extends object>(card: Card): Card => ({
  ...card,
  problem: undefined,
  lastRestart: undefined,
})

function viewContainer(it: PodCase, type: ContainerDetail["type"]): ContainerDetail {
  const { pod, container, ctx } = it
  const status = statusOf(it)
  const { running, waiting, terminated } = status?.state ?? {}
  const volumes = new Set(declaredVolumes(pod).map(({ name }) => name))
  const environment = new Set(environmentDependencies(pod, container).map(({ key }) => key))
  const workers = ctx.runtime?.probeWorkers(pod) ?? []
  const passing = { startup: status?.started, readiness: status?.ready, liveness: undefined }
  return {
    name: container.name,
    type,
    image: shortImage(container.image),
    look: lookOf(status, type),
    state: running ? "Running" : (terminated?.reason ?? waiting?.reason ?? "Waiting"),
    problem: causeOnCard(podKey(pod), reasonsOfContainer(it))?.card,
    restarts: status?.restartCount ?? 0,
    lastRestart: lastRestartOf(it),
    command: container.command ? abbreviated([...container.command, ...(container.args ?? [])].join(" ")) : "",
    listening: [],
    ports: (container.ports ?? []).map(({ containerPort, protocol }) => `${containerPort}/${protocol}`),
    requests: amountsText(container.resources?.requests),
    limits: amountsText(container.resources?.limits),
    probes: (["startup", "readiness", "liveness"] as const).flatMap((probeType) => {
      const probe = container[`${probeType}Probe`]
      if (!probe) return []
      const worker = workers.find((each) => each.container === container.name && each.kind === probeType)
      // Of a stopped container, only the probe that stopped it still has a result.
      const result =
        worker && (running || worker.onHold) ? lastResult(worker, probe) : { passing: running && passing[probeType] }
      return [{ type: probeType, action: actionOf(probe), ...result }]
    }),
    mounts: [
      ...(container.volumeMounts ?? [])
        .filter(({ name }) => volumes.has(name))
        .map(({ name, mountPath, readOnly = false }) => ({ volume: name, path: mountPath, readOnly })),
      ...[...environment].map((volume) => ({ volume, path: "", readOnly: false })),
    ],
  }
}

const amountsText = (list: ResourceList = {}): string =>
  Object.entries(list)
    .map(([name, amount]) => `${name} ${amount}`)
    .join(", ")

function lookOf(status: ContainerStatus | undefined, type: ContainerDetail["type"]): Look {
  const { running, waiting, terminated } = status?.state ?? {}
  if (terminated) return terminated.exitCode === 0 ? "completed" : "failed"
  if (running && type !== "init") return status?.ready || type === "ephemeral" ? "ready" : "notReady"
  return waiting?.message ? "failed" : "starting"
}

function actionOf({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet) return `GET :${httpGet.port}${httpGet.path ?? "/"}`
  if (tcpSocket) return `TCP :${tcpSocket.port}`
  return grpc ? `gRPC :${grpc.port}` : (exec?.command ?? []).join(" ")
}

function viewVolumes(pod: Pod, index: ObjectIndex): readonly VolumeDetail[] {
  const volumes = declaredVolumes(pod).map((volume): VolumeDetail => {
    const { name, ...source } = volume
    const dependencies = volumeDependencies(pod, volume)
    const objects = dependencies.map((each) => `${each.kind} ${each.name}`).join(", ")
    const plain = [...Object.keys(source), volume.hostPath?.path ?? ""].join(" ").trim()
    return { id: name, name, type: "volume", source: objects || plain, problem: missingDependency(dependencies, index) }
  })
  const environment = [...(pod.spec.initContainers ?? []), ...pod.spec.containers].flatMap((each) =>
    environmentDependencies(pod, each),
  )
  const sources = [...new Map(environment.map((each) => [each.key, each])).values()].map(
    ({ key, kind, name }): VolumeDetail => {
      const problem = missingDependency(
        environment.filter((each) => each.key === key),
        index,
      )
      return { id: key, name, type: "environment", source: kind, problem }
    },
  )
  return [...volumes, ...sources]
}
