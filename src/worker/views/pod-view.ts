import { parseInstant } from "../../core/base/instant.ts"
import { pod as podKind } from "../../core/api/kinds/index.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { controllerOf } from "../../core/api/meta.ts"
import type { Micros } from "../../core/base/time.ts"
import { standInsOf } from "../../core/api/images/assumptions.ts"
import { cellOf } from "../../core/api/table-cells.ts"
import type { PodView } from "../protocol/protocol.ts"
import { podLook } from "../../world/cluster/pod-look.ts"

/** A Pod as the API reports it. `nodeUnknown` means that its node sent no heartbeat for the grace period. */
export function viewPod(key: string, pod: Pod, epochMicros: number, nodeUnknown: boolean): PodView {
  const { metadata, spec, status } = pod
  const mirror = controllerOf(pod)?.kind === "Node"
  const images = (spec.containers ?? []).map(({ image }) => image ?? "")
  const standIns = standInsOf(pod)
  return {
    key,
    uid: metadata.uid ?? "",
    namespace: metadata.namespace ?? "",
    name: metadata.name,
    node: spec.nodeName ?? "",
    look: podLook(pod, nodeUnknown),
    status: cellOf(podKind, "Status", pod),
    ready: cellOf(podKind, "Ready", pod),
    restarts: Number.parseInt(cellOf(podKind, "Restarts", pod), 10),
    ip: status.podIP ?? "",
    createdAt: modelTime(metadata.creationTimestamp, epochMicros),
    owner: mirror ? "" : (controllerOf(pod)?.uid ?? ""),
    mirror,
    standIn: standIns.length > 0,
    ...(standIns.length > 0 && { standIns }),
    image: images[0] ?? "",
    labels: metadata.labels ?? {},
  }
}

/**
 * Converts a timestamp to simulated time. The result is clamped at 0, because a timestamp that is rounded to whole
 * seconds may lie before the start of the simulation.
 */
export const modelTime = (time: string | undefined, epochMicros: number): Micros =>
  Math.max(0, (parseInstant(time ?? "") ?? epochMicros) - epochMicros) as Micros
