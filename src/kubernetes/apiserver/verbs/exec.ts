import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Status } from "../../../core/api/meta.ts"
import { first } from "../../../core/api/path.ts"
import { badRequest, failure, isFailure } from "../../../core/api/status.ts"
import { streamProtocol } from "../../../machine/net/exec.ts"
import type { RequestFlow } from "../server-calls.ts"
import type { HandlerResult, Exchange } from "../exchange.ts"
import { callKubelet, kubeletOf } from "../nodes/kubelet.ts"
import { flag } from "../options.ts"
import { readOne } from "./get.ts"
import { containerOf } from "./log.ts"

/**
 * Serves exec, attach and port-forward by connecting the client to the kubelet of the Pod's node. Upstream: the Pod
 * registry's ExecREST, AttachREST, PortForwardREST and streamLocation.
 */
export function* exec(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const { info, request } = exchange
  const upgrade = request.headers["upgrade"]
  if (upgrade === undefined) return badRequest("Upgrade request required")
  if (upgrade !== streamProtocol) return failure(501, undefined, `the upgrade to ${upgrade} is not simulated here`)
  const pod = yield* readOne(exchange)
  if (isFailure(pod)) return pod
  const isForward = info.subresource === "portforward"
  const container = isForward ? "" : containerOf(pod as Pod, first(info.query, "container") ?? "")
  if (isFailure(container)) return container
  const { nodeName = "" } = (pod as Pod).spec
  if (nodeName === "") return badRequest(`pod ${info.name} does not have a host assigned`)
  const kubelet = yield* kubeletOf(exchange, nodeName)
  if (isFailure(kubelet)) return kubelet
  const commands = (info.query["command"] ?? []).map((word) => `command=${encodeURIComponent(word)}`)
  const flags = [
    ["input", "stdin"],
    ["output", "stdout"],
    ["error", "stderr"],
    ["tty", "tty"],
  ].flatMap(([own = "", name = ""]) => (flag(info.query, name) ? [`${own}=true`] : []))
  const response = yield* callKubelet(
    kubelet,
    "POST",
    isForward
      ? `/portForward/${info.namespace}/${info.name}`
      : `/${info.subresource}/${info.namespace}/${info.name}/${container}?${[...commands, ...flags].join("&")}`,
  )
  if (isFailure(response))
    return { ...response, message: (response.message ?? "").replace(/^.*?": /, "error dialing backend: ") }
  if (response.status !== 101)
    return failure(response.status, undefined, typeof response.body === "string" ? response.body : "")
  yield { type: "join", head: response }
  return { type: "watching" }
}
