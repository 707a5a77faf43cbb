import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { objectPath } from "../../../core/api/path.ts"
import type { Forward, Forwarded } from "../../../machine/net/port-forward.ts"
import { printError, nextOf, print, week, type Connection, type Run } from "../../../machine/command-kit/effects.ts"
import type { Call, Command } from "../command.ts"
import { compiledIn } from "../discovery.ts"
import { CommandError, usageError, commandError } from "../../../machine/command-kit/errors.ts"
import { listenAddress, listen } from "../local-ports.ts"
import { objectNamed, resolvePod, podRunningTimeoutFlag } from "../pods/pods-of.ts"

type Service = ApiObject & {
  readonly metadata: { readonly name: string }
  readonly spec: {
    readonly clusterIP?: string
    readonly ports?: readonly { readonly name?: string; readonly port: number; readonly targetPort?: number | string }[]
  }
}

const portMax = 65_535

/** `kubectl port-forward`: carries connections to local ports through the API server and the kubelet to one Pod. */
export const portForward: Command = {
  name: "port-forward",
  flags: [podRunningTimeoutFlag, { name: "address", type: "list" }],
  *run(call) {
    const [subject, ...specs] = call.args
    if (subject === undefined || specs.length === 0)
      throw usageError("port-forward", "TYPE/NAME and list of ports are required for port-forward")
    const address = listenAddress(call.flags.list("address"))
    const pod = yield* resolvePod(call, subject)
    const { target, attempt } = yield* objectNamed(call, subject)
    const service = target.kind.kind === "Service" && attempt.ok ? (attempt.body as Service) : undefined
    const pairs = specs.map((spec) => portsOf(spec, pod, service))
    if (pod.status.phase !== "Running")
      throw commandError(`unable to forward port because pod is not running. Current status=${pod.status.phase}`)
    yield* open(call, pod)

    const remotePorts = new Map<number, number>()
    for (const [requested, remote] of pairs) {
      const local = yield* listen(address, requested, `pods/${pod.metadata.namespace}/${pod.metadata.name}`)
      if (local === undefined) {
        const cause = `unable to create listener: Error listen tcp4 ${address}:${requested}: bind: address already in use`
        yield* printError(
          `Unable to listen on port ${requested}: Listeners failed to create with the following errors: [${cause}]\n`,
        )
        continue
      }
      remotePorts.set(local, remote)
      yield* print(`Forwarding from ${address}:${local} -> ${remote}\n`)
    }
    if (remotePorts.size === 0)
      throw commandError(
        `unable to listen on any of the requested ports: [${pairs.map((pair) => `{${pair.join(" ")}}`).join(" ")}]`,
      )
    yield* relay(remotePorts)
  },
}

function* open({ client }: Call, { metadata }: Pod): Run<void> {
  const opened = yield* client.upgrade(
    objectPath(compiledIn("v1", "Pod"), metadata.namespace ?? "", metadata.name, "portforward"),
  )
  if (opened.ok) return
  const { failure } = opened
  throw failure.type === "status"
    ? commandError(`error upgrading connection: ${failure.status.message ?? ""}`)
    : new CommandError([failure])
}

/** Runs until the stream breaks or a connection cannot be forwarded, which ends the real command too. */
function* relay(remotePorts: ReadonlyMap<number, number>): Run<never> {
  const waiting = new Map<number, Connection>()
  let nextId = 1
  function* lost(): Run<CommandError> {
    for (const connection of waiting.values()) yield { type: "reply", connection, result: null }
    return commandError("lost connection to pod")
  }
  for (;;) {
    const items = (yield* nextOf(week)) as readonly (Connection | Forwarded)[] | "over"
    if (items === "over") throw yield* lost()
    for (const item of items) {
      if (item.type === "connection") {
        const forward: Forward = {
          type: "forward",
          id: nextId++,
          port: remotePorts.get(item.port) ?? 0,
          request: item.request,
        }
        waiting.set(forward.id, item)
        yield* print(`Handling connection for ${item.port}\n`)
        yield { type: "send", item: forward }
        continue
      }
      const connection = waiting.get(item.id)
      if (!connection) continue
      if (item.type === "forward failed") {
        yield* printError(
          `an error occurred forwarding ${connection.port} -> ${remotePorts.get(connection.port)}: ${item.message}\n`,
        )
        throw yield* lost()
      }
      waiting.delete(item.id)
      yield { type: "reply", connection, result: item.result }
    }
  }
}

/** "[LOCAL:]REMOTE" as numbers; a local port of 0 means any. A Service's port becomes its target port in the Pod. */
function portsOf(spec: string, pod: Pod, service: Service | undefined): readonly [local: number, remote: number] {
  const parts = spec.split(":")
  if (parts.length > 2) throw commandError(`invalid port format '${spec}'`)
  const remoteText = parts.at(-1) ?? ""
  const isNumber = /^\d+$/.test(remoteText)
  const containerPort = (name: string): number => {
    const found = pod.spec.containers.flatMap(({ ports = [] }) => ports).find((port) => port.name === name)
    if (!found) throw commandError(`Pod '${pod.metadata.name}' does not have a named port '${name}'`)
    return found.containerPort
  }
  const servicePort = service?.spec.ports?.find(({ name, port }) =>
    isNumber ? port === Number(remoteText) : name === remoteText,
  )
  if (service && !servicePort) {
    const { name } = service.metadata
    throw commandError(
      isNumber
        ? `Service ${name} does not have a service port ${remoteText}`
        : `Service '${name}' does not have a named port '${remoteText}'`,
    )
  }
  const requested = servicePort?.port ?? (isNumber ? Number(remoteText) : containerPort(remoteText))
  const target = (service?.spec.clusterIP === "None" ? undefined : servicePort?.targetPort) ?? requested
  const remote = typeof target === "string" ? containerPort(target) : target
  const local = parts.length === 1 ? requested : Number(parts[0])
  if (!Number.isInteger(local) || local < 0 || local > portMax)
    throw commandError(`error parsing local port '${parts[0]}'`)
  if (remote < 1 || remote > portMax)
    throw commandError(remote === 0 ? "remote port must be > 0" : `error parsing remote port '${remote}'`)
  return [local, remote]
}
