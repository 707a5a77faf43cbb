// Calls between the kubelet and its container runtime, as the Sequence view shows them.
import { runtimeNames, runtimes } from "../../machine/config/runtimes.ts"
import { criSockets, isRuntimeCall, type RuntimeCall } from "../../machine/containers/runtime/cri.ts"
import { dockerApi } from "../../machine/containers/runtime/docker.ts"
import type { Body } from "../../core/sim/types.ts"

export interface CriMessage {
  readonly type: "request" | "response"
  readonly label: string
  /** The unit that listens on the socket of a request. */
  readonly unit?: string
  /** Whether it starts or stops a Pod. */
  readonly isLifecycle: boolean
}

/** The calls that start and stop a Pod, with the request to Docker Engine that does the main work of each. */
const lifecycleCalls: Partial<Record<RuntimeCall["type"], string>> = {
  "cri/RunPodSandbox": "POST /containers/create (pause)",
  "cri/PullImage": "POST /images/create",
  "cri/CreateContainer": "POST /containers/create",
  "cri/StartContainer": "POST /containers/{id}/start",
  "cri/StopContainer": "POST /containers/{id}/stop",
  "cri/StopPodSandbox": "POST /containers/{id}/stop (pause)",
}

export function criMessageOf(body: Body): CriMessage | undefined {
  if (body.type === "cri/answer")
    return { type: "response", label: body.result.ok ? "OK" : "error", isLifecycle: false }
  if (!isRuntimeCall(body)) return undefined
  const isLifecycle = body.type in lifecycleCalls
  if (body.binding === dockerApi)
    return { type: "request", label: lifecycleCalls[body.type] ?? "", unit: "docker", isLifecycle }
  const runtime = runtimeNames.find((name) => criSockets[name] === body.binding)
  const label = `CRI ${body.type.slice("cri/".length)} ${subjectOf(body)}`.trim()
  return runtime && { type: "request", label, unit: runtimes[runtime].units[0], isLifecycle }
}

function subjectOf(call: RuntimeCall): string {
  if (call.type === "cri/RunPodSandbox") return call.name
  if (call.type === "cri/PullImage") return call.image
  return call.type === "cri/CreateContainer" ? call.container.name : ""
}
