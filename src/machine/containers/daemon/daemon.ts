// The container daemon on the learner's laptop. It starts with the first `docker` or `podman` command.
import { deepFreeze } from "../../../core/base/freeze.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { Table } from "../../../core/base/table.ts"
import { plus, type Micros } from "../../../core/base/time.ts"
import { isExchange, refuseExchange } from "../../net/exchange.ts"
import type { ExecUp } from "../../net/exec.ts"
import { setRoute } from "../../net/host-network.ts"
import { end, listen, push, receive, respond, type Delivery, type Handle } from "../../net/rpc.ts"
import type { Context, ProcessEnded, Program } from "../../../core/sim/types.ts"
import { attachedKey } from "../files/disk-layout.ts"
import { attachedTo, type ExecRequest, type InputRequest, type Outcome } from "../programs/contract.ts"
import { onProcessExited, recover, stopContainers } from "../runtime/containers.ts"
import { kubeletRuntimeKey } from "../runtime/records.ts"
import { stopSandboxes } from "../runtime/sandboxes.ts"
import { newRuntime, synced, type RuntimeState } from "../runtime/state.ts"
import { changesOf } from "./changes.ts"
import { bridgeCidr, create, remove, start } from "./lifecycle.ts"
import { daemonPort, daemonProgram, type DaemonRequest, type StreamItem } from "./protocol.ts"
import { containerIn, isRunning, type LocalContainer } from "./records.ts"
import { noteRestart, overrideRestarts, scheduleRestart } from "./restart-policy.ts"

interface DaemonState extends RuntimeState {
  /** The clients that wait for a container, by their connection. That is also the tag of messages to its process. */
  readonly clients: Table<string, Client>
}

interface Client {
  readonly type: "run" | "follow" | "exec" | "stop" | "restart"
  readonly id: string
  readonly handle: Handle
}

interface GraceOver {
  readonly type: "daemon/kill"
  readonly id: string
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    dockerDaemon: GraceOver
  }
}

const killedExitCode = 137

export const dockerDaemon: Program<DaemonState> = {
  name: daemonProgram,
  start(context) {
    const state: DaemonState = { ...newRuntime("docker", {}), clients: new Table() }
    // A container's process looks up its image in the store of the machine's runtime.
    context.disk.write(kubeletRuntimeKey, "docker")
    recover(state, context)
    setRoute(context, { to: bridgeCidr, device: "docker0" })
    listen(context, daemonPort)
    return state
  },
  handle(state, body, context) {
    if (body.type === "runtime/synced") synced(state, context)
    else if (body.type === "process/ended") onExit(state, context, body)
    else if (body.type === "container/outcome") onOutcome(state, context, body)
    else if (body.type === "daemon/kill") signal(context, body.id, "KILL")
    else if (body.type === "daemon/restart") restart(state, context, body.id)
    else if (isExchange(body)) refuseExchange(context, body)
    else for (const delivery of receive(context, state.net, body) ?? []) onDelivery(state, context, delivery)
  },
}

function onDelivery(state: DaemonState, context: Context, delivery: Delivery): void {
  if (delivery.type === "request") {
    const { handle } = delivery
    const result = serve(state, context, handle, delivery.payload as DaemonRequest)
    const isStream = state.clients.has(handle.connection)
    if (result) respond(context, state.net, handle, deepFreeze(result), isStream ? "more" : "done")
  } else if (delivery.type === "upload") {
    const items = delivery.items as readonly ExecUp[]
    const text = items.map((item) => (item.type === "stdin" ? item.text : "")).join("")
    const over = items.some(({ type }) => type === "eof")
    sendToProcess(context, state.clients.get(delivery.handle.connection), { type: "container/input", text, over })
  } else if (delivery.type === "broken") onHangUp(state, context, delivery.connection)
  else if ("handle" in delivery) onHangUp(state, context, delivery.handle.connection)
}

/** Undefined if the response comes later. */
function serve(
  state: DaemonState,
  context: Context,
  handle: Handle,
  request: DaemonRequest,
): Result<unknown> | undefined {
  if (request.type === "create") return create(state, context, request.spec)
  const { type, id } = request
  const container = containerIn(context.disk, id)
  if (!container) return refusal(`No such container: ${id}`)
  const wait = (as: Client["type"]): Client => {
    const client: Client = deepFreeze({ type: as, id, handle })
    state.clients.set(handle.connection, client)
    if (as === "run" || as === "follow") setAttached(context, container, handle.connection, true)
    return client
  }
  switch (type) {
    case "start":
    case "run": {
      // Attach first, because a server writes its first lines as it starts.
      if (type === "run") wait("run")
      if (!isRunning(container)) overrideRestarts(context, container, "started")
      const started = isRunning(container) ? success(null) : start(state, context, container)
      if (started.ok) return started
      state.clients.delete(handle.connection)
      setAttached(context, container, handle.connection, false)
      if (container.autoRemove) remove(state, context, container)
      return started
    }
    case "remove":
      release(state, context, container, killedExitCode)
      remove(state, context, container)
      return success(null)
    case "stop":
      overrideRestarts(context, container, "stopped")
      if (!isRunning(container)) return success(null)
      wait(request.isRestart ? "restart" : "stop")
      signal(context, id, request.graceMicros > 0 ? "TERM" : "KILL")
      if (request.graceMicros > 0) {
        const timer: GraceOver = { type: "daemon/kill", id }
        context.timer(`kill/${id}`, plus(context.now, request.graceMicros), timer)
      }
      return undefined
    default:
      if (!isRunning(container)) return refusal(`container ${id} is not running`)
      if (type === "exec")
        sendToProcess(context, wait("exec"), { type: "container/exec", argv: request.argv, session: request.session })
      else if (type === "follow") wait("follow")
      else signal(context, id, "TERM")
      return success(null)
  }
}

function signal(context: Context, uid: string, name: "TERM" | "KILL"): void {
  const id = containerIn(context.disk, uid)?.runtime.id ?? ""
  stopContainers(context, { type: "cri/StopContainer", uid, ids: [id], force: name === "KILL" })
}

function setAttached(context: Context, { runtime: { id } }: LocalContainer, tag: string, isAttached: boolean): void {
  const others = attachedTo(context, id).filter((each) => each.tag !== tag)
  context.disk.write(attachedKey(id), isAttached ? [...others, { from: context.self, tag }] : others)
}

function sendToProcess(context: Context, client: Client | undefined, request: ExecRequest | InputRequest): void {
  const process = client && containerIn(context.disk, client.id)?.runtime.process
  if (!client || process === undefined) return
  const message = { ...request, from: context.self, tag: client.handle.connection }
  context.send(process, 0, (context.now + 1) as Micros, message)
}

/** Ctrl-C ends the client. Docker then passes SIGINT to an attached container; here it gets SIGTERM. */
function onHangUp(state: DaemonState, context: Context, connection: string): void {
  const client = state.clients.get(connection)
  const container = client && containerIn(context.disk, client.id)
  state.clients.delete(connection)
  if (!client || !container) return
  setAttached(context, container, connection, false)
  if (container.isBuildStep) remove(state, context, container)
  else if (client.type === "exec") sendToProcess(context, client, { type: "container/hangup" })
  else if (client.type === "run") signal(context, client.id, "TERM")
}

function onOutcome(state: DaemonState, context: Context, { tag, result }: Outcome): void {
  const client = state.clients.get(tag)
  if (!client) return
  if (result.type === "said") push(context, state.net, client.handle, deepFreeze([{ ...result, type: "out" }]))
  else if (result.type === "exited") finish(state, context, client, [{ type: "exit", code: result.code }])
  else if (result.type === "missing") {
    const { file } = result
    const why = file.includes("/") ? `stat ${file}: no such file or directory` : "executable file not found in $PATH"
    const message = `OCI runtime exec failed: exec failed: unable to start container process: exec: "${file}": ${why}: unknown`
    finish(state, context, client, [{ type: "failed", message }])
  }
}

function onExit(state: DaemonState, context: Context, { actor, exitCode }: ProcessEnded): void {
  const container = containerIn(context.disk, state.running.get(actor)?.uid ?? "")
  if (!container) return
  onProcessExited(state, context, actor, exitCode)
  stopSandboxes(state, context, container.id)
  const isRestarting = state.clients.values().some(({ type, id }) => type === "restart" && id === container.id)
  release(state, context, container, exitCode)
  if (container.autoRemove && !isRestarting) remove(state, context, container)
  else scheduleRestart(context, container, exitCode)
}

function restart(state: DaemonState, context: Context, id: string): void {
  const container = containerIn(context.disk, id)
  if (!container) return
  noteRestart(context, container)
  start(state, context, container)
}

/** Tells the clients of a container that it has exited. */
function release(state: DaemonState, context: Context, container: LocalContainer, code: number): void {
  const { id, runtime, isBuildStep } = container
  context.cancel(`kill/${id}`)
  context.disk.remove(attachedKey(runtime.id))
  const changes: StreamItem[] = isBuildStep ? [{ type: "changes", changes: changesOf(context.disk, runtime.id) }] : []
  for (const client of state.clients.values().filter((each) => each.id === id))
    finish(state, context, client, [...changes, { type: "exit", code: client.type === "exec" ? killedExitCode : code }])
}

function finish(state: DaemonState, context: Context, { type, handle }: Client, items: readonly StreamItem[]): void {
  state.clients.delete(handle.connection)
  if (type === "stop" || type === "restart") return respond(context, state.net, handle, deepFreeze(success(null)))
  push(context, state.net, handle, deepFreeze(items))
  end(context, state.net, handle)
}
