import type { IService } from "kubernetes-models/v1"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { RuntimeFacts } from "../../../teaching/diagnosis/facts/runtime-facts.ts"
import type { GraphObject, ObjectGraph } from "../../protocol/diagram.ts"
import { hasRoomForNote } from "./desired-state.ts"
import type { ObjectIndex } from "./object-index.ts"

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
