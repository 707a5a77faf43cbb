import type { IService } from "kubernetes-models/v1"
import { targetPortOn } from "../../../teaching/diagnosis/facts/pods.ts"
import type { RuntimeFacts } from "../../../teaching/diagnosis/facts/runtime-facts.ts"
import type { Fact, GraphObject, ObjectGraph } from "../../protocol/diagram.ts"
import type { Reference } from "./contract.ts"
import { hasRoomForNote } from "./desired-state.ts"
import { podKey, type ObjectIndex } from "./object-index.ts"

type Pod = Parameters<typeof targetPortOn>[0]

/** Says on an endpoint that it counts as ready, as it does without a readiness probe, and yet accepts no connection. */
export function withPortlessEndpoints(
  { objects, edges }: Pick<ObjectGraph, "objects" | "edges">,
  index: ObjectIndex,
  runtime: RuntimeFacts,
): readonly GraphObject[] {
  const hasPorts = (service: string): boolean => ((index.all.get(service) as IService).spec?.ports?.length ?? 0) > 0
  const sending = edges.filter(({ from, type, state }) => type === "selects" && state === "active" && hasPorts(from))
  const endpoints = new Set(sending.map(({ to }) => to))
  return objects.map((object) => {
    if (!endpoints.has(object.key) || object.look !== "ready" || !hasRoomForNote(object)) return object
    const pod = index.all.get(object.key) as Pod
    if (["TCP", "UDP"].some((protocol) => runtime.listeningPorts(pod, protocol)?.length !== 0)) return object
    const [port] = runtime.loopbackPorts(pod)
    return { ...object, detail: port === undefined ? { say: "noOpenPort" } : { say: "loopbackOnly", about: { port } } }
  })
}

export function withClosedPort(
  service: GraphObject,
  references: readonly Reference[],
  index: ObjectIndex,
  runtime: RuntimeFacts,
): GraphObject {
  const ready = new Set(references.filter(({ inactive }) => !inactive).map(({ key }) => key))
  const endpoints = index.podsIn(service.namespace).filter((pod) => ready.has(podKey(pod)))
  const problem = closedPortFault(index.all.get(service.key) as IService, endpoints, runtime)
  return problem ? { ...service, look: "failed", problem } : service
}

/**
 * Says so if a Service has ready endpoints and yet none of its ports leads anywhere. A Pod that listens on no port at
 * all may still be starting, so it proves nothing.
 */
function closedPortFault(
  { spec }: Pick<IService, "spec">,
  endpoints: readonly Pod[],
  runtime: RuntimeFacts,
): Fact | undefined {
  const attempts = (spec?.clusterIP === "None" ? [] : (spec?.ports ?? [])).flatMap((port) =>
    endpoints.map((pod) => ({
      name: String(port.targetPort),
      target: targetPortOn(pod, port),
      listening: runtime.listeningPorts(pod, port.protocol ?? "TCP") ?? [],
    })),
  )
  const [first] = attempts
  if (!first || attempts.some(({ target = 0, listening }) => listening.length === 0 || listening.includes(target)))
    return undefined
  if (first.target === undefined) return { say: "undeclaredPort", about: { name: first.name } }
  return { say: "closedPort", about: { target: first.target, listening: first.listening.join(", ") } }
}
