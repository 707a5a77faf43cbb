// Docker Engine does not implement the CRI, so cri-dockerd stands between it and the kubelet.
import { refusal } from "../../../core/base/result.ts"
import type { Micros } from "../../../core/base/time.ts"
import { dockerSocket, runtimes } from "../../config/runtimes.ts"
import { requestLocally } from "../../net/local.ts"
import type { ActorId, Context, Program } from "../../../core/sim/types.ts"
import { unitCondition } from "./connection.ts"
import { onProcessExited } from "./containers.ts"
import { respondToCall, criSockets, isRuntimeCall } from "./cri.ts"
import { podsIn } from "./records.ts"
import { stopSandboxes } from "./sandboxes.ts"
import { handleRuntimeEvent, startRuntime } from "./service.ts"
import type { RuntimeState } from "./state.ts"

/** The name that dockerd binds. Its calls keep the shape that they have in the CRI. */
export const dockerApi = `unix${dockerSocket}`

const killedExitCode = 137
const containerdDown = `Error response from daemon: connection error: desc = "transport: Error while dialing: dial unix ${runtimes.containerd.socket}: connect: connection refused"`

/** Without `live-restore`, which is off by default, no container outlives a stop or a restart of dockerd. */
export const dockerd: Program<RuntimeState> = {
  name: "docker",
  graceful: true,
  start(context, config) {
    const state = startRuntime("docker", dockerApi, context, config)
    stopEverything(state, context)
    return state
  },
  handle(state, body, context) {
    if (body.type === "signal/term") {
      stopEverything(state, context)
      return context.exit(0)
    }
    // containerd starts the processes of Docker's containers.
    if (isRuntimeCall(body) && body.type === "cri/StartContainer" && unitCondition(context, "containerd") !== "running")
      return respondToCall(context, body, refusal(containerdDown))
    handleRuntimeEvent(state, body, context)
  },
}

function stopEverything(state: RuntimeState, context: Context): void {
  for (const process of [...state.running.keys()] as ActorId[]) {
    onProcessExited(state, context, process, killedExitCode)
    context.kill(process, killedExitCode)
  }
  for (const [uid] of podsIn(context.disk, "docker")) stopSandboxes(state, context, uid)
}

/**
 * Forwards CRI calls to dockerd, and its responses back. The tag of a call in flight holds the caller and the caller's
 * tag.
 */
export const criDockerd: Program = {
  name: "cri-docker",
  start(context) {
    if (!context.bind(criSockets.docker)) context.exit(1)
    return {}
  },
  handle(_state, body, context) {
    if (isRuntimeCall(body)) {
      // The output of a command is streamed from its container straight to the caller.
      const isRelayed = body.type !== "cri/Exec" && Boolean(body.tag)
      const caller = isRelayed ? { from: context.self, tag: `${body.from} ${body.tag}` } : {}
      requestLocally(context, { ...body, ...caller, binding: dockerApi })
    } else if (body.type === "cri/answer" || body.type === "local/refused") {
      const { tag } = body
      const space = tag.indexOf(" ")
      const reply = { ...body, tag: tag.slice(space + 1) }
      context.send(Number(tag.slice(0, space)) as ActorId, 0, (context.now + 1) as Micros, reply)
    }
  },
}
