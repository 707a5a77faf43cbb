import { portBinding, type Outcome } from "../../../machine/containers/programs/contract.ts"
import { podIn, type Sandbox } from "../../../machine/containers/runtime/records.ts"
import { requestLocally } from "../../../machine/net/local.ts"
import type { Forward, Forwarded } from "../../../machine/net/port-forward.ts"
import { push, respond, type Handle } from "../../../machine/net/rpc.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { plainText, podOf, switchingProtocols, type ContainerRequest } from "./request.ts"
import { streamKey } from "./state.ts"

// The runtime connects to localhost inside the Pod's network namespace, so no Service, route or NetworkPolicy is involved.

const tagPrefix = "forward/"

export const isForwardOutcome = ({ tag }: Outcome): boolean => tag.startsWith(tagPrefix)

/** Opens a stream that carries requests to the ports of a Pod. Upstream: the kubelet's getPortForward. */
export function portForward(state: KubeletState, context: Context, stream: Handle, request: ContainerRequest): void {
  const worker = podOf(state, request)
  if (!worker) return respond(context, state.net, stream, plainText(404, "pod does not exist"))
  const sandbox = podIn(context.disk, worker.uid).sandboxes[0]?.id ?? ""
  state.server.forwards.set(streamKey(stream), Object.freeze({ stream, uid: worker.uid, sandbox }))
  respond(context, state.net, stream, switchingProtocols, "more")
}

/** Passes a client's requests on to the Pod. */
export function forwardInput(state: KubeletState, context: Context, stream: Handle, items: readonly Forward[]): void {
  const key = streamKey(stream)
  const session = state.server.forwards.get(key)
  if (!session) return
  const sandbox: Sandbox | undefined = podIn(context.disk, session.uid).sandboxes.find(({ ready }) => ready)
  for (const { id, port, request } of items) {
    const tag = `${tagPrefix}${id}/${port}/${key}`
    const ask = { ...request, client: "127.0.0.1", from: context.self, tag }
    if (sandbox) requestLocally(context, { ...ask, binding: portBinding(sandbox.ip, port) })
    else fail(state, context, key, id, port, `failed to find sandbox "${session.sandbox}" in store: not found`)
  }
}

export function onForwardOutcome(state: KubeletState, context: Context, { tag, result }: Outcome): void {
  const [id = "", port = "", ...rest] = tag.slice(tagPrefix.length).split("/")
  const key = rest.join("/")
  if (result.type !== "refused") return send(state, context, key, { type: "forwarded", id: Number(id), result })
  const sandbox = state.server.forwards.get(key)?.sandbox ?? ""
  const refused = `IPv4: dial tcp4 127.0.0.1:${port}: connect: connection refused IPv6 dial tcp6 [::1]:${port}: connect: connection refused `
  const cause = `failed to connect to localhost:${port} inside namespace "${sandbox}", ${refused}`
  const message = `failed to execute portforward in network namespace "/var/run/netns/cni-${sandbox.slice(0, 8)}": ${cause}`
  fail(state, context, key, Number(id), Number(port), message)
}

function fail(state: KubeletState, context: Context, key: string, id: number, port: number, cause: string): void {
  const sandbox = state.server.forwards.get(key)?.sandbox ?? ""
  const message = `error forwarding port ${port} to pod ${sandbox}, uid : ${cause}`
  send(state, context, key, { type: "forward failed", id, message })
}

function send({ server, net }: KubeletState, context: Context, key: string, item: Forwarded): void {
  const session = server.forwards.get(key)
  if (session) push(context, net, session.stream, Object.freeze([Object.freeze(item)]))
}
