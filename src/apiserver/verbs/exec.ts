import type { Pod } from "../../api/kinds/core/pod/types.ts"
import type { Status } from "../../api/meta.ts"
import { first } from "../../api/path.ts"
import { badRequest, failure, isFailure } from "../../api/status.ts"
import { streamProtocol } from "../../net/exec.ts"
import type { Asking } from "../asks.ts"
import type { Answer, Exchange } from "../exchange.ts"
import { askKubelet, kubeletOf } from "../nodes/kubelet.ts"
import { flag } from "../options.ts"
import { readOne } from "./get.ts"
import { containerOf } from "./log.ts"

/**
 * Serves exec, attach and port-forward by connecting the client to the kubelet of the Pod's node. Upstream: the Pod
 * registry's ExecREST, AttachREST, PortForwardREST and streamLocation.
 */
export function* exec(exchange: Exchange): Asking<Answer | Status> {
  const { info, request } = exchange
  const upgrade = request.headers["upgrade"]
  if (upgrade === undefined) return badRequest("Upgrade request required")
  if (upgrade !== streamProtocol) return failure(501, undefined, `the upgrade to ${upgrade} is not simulated here`)
  const pod = yield* readOne(exchange)
  if (isFailure(pod)) return pod
  const isForward = info.subresource === "portforward"
  const container = isForward ? "" : containerOf(pod as unknown as Pod, first(info.query, "container") ?? "")
  if (isFailure(container)) return container
  const { nodeName = "" } = (pod as unknown as Pod).spec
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
  const answer = yield* askKubelet(
    kubelet,
    "POST",
    isForward
      ? `/portForward/${info.namespace}/${info.name}`
      : `/${info.subresource}/${info.namespace}/${info.name}/${container}?${[...commands, ...flags].join("&")}`,
  )
  if (isFailure(answer))
    return { ...answer, message: (answer.message ?? "").replace(/^.*?": /, "error dialing backend: ") }
  if (answer.status !== 101)
    return failure(answer.status, undefined, typeof answer.body === "string" ? answer.body : "")
  yield { type: "join", head: answer }
  return { type: "watching" }
}
