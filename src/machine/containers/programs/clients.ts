// Runs the terminal's network clients (such as curl, nc and kubectl) in a container, from the Pod's address and with the Pod's files.
import { deepFreeze } from "../../../core/base/freeze.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { Table } from "../../../core/base/table.ts"
import { retryOpen } from "../../net/exchange.ts"
import { call, hangUp, receive, stream, upload } from "../../net/rpc.ts"
import { dial, noSockets } from "../../net/sockets.ts"
import { ownAddress } from "../../net/host-network.ts"
import { completeCommand, writeCommandOutput } from "../../processes/lifecycle.ts"
import { done } from "../../shell/commands/contract.ts"
import { isStdinPath, withDescriptors } from "../../shell/index.ts"
import { connectCommand } from "../../shell/sockets.ts"
import { busyboxPing } from "../../terminal/network/ping.ts"
import { drop, noFlows, resume, start, type FlowDriver } from "../../../core/sim/flows.ts"
import type { Body, Context } from "../../../core/sim/types.ts"
import { isUrl, type Effect, type Request } from "../../terminal/effects.ts"
import { payloadOf, serverOf } from "../../terminal/calls.ts"
import type { CallProgram, ProgramArgs } from "../../terminal/machine.ts"
import { asksForAaaa } from "../../net/address-families.ts"
import { activateSsh, resultOf, sendNetworkRequest } from "../../terminal/network/driver.ts"
import type { NetworkEffect } from "../../terminal/network/effects.ts"
import { curl } from "../../terminal/network/curl.ts"
import { dig } from "../../terminal/network/dig.ts"
import { busyboxWget } from "../../terminal/network/wget.ts"
import { noteFlow } from "../../net/conntrack.ts"
import { commandOf } from "../../processes/table.ts"
import { own } from "../../shell/variables.ts"
import { performFileEffect } from "../../terminal/files.ts"
import { certgen } from "./api-clients/certgen.ts"
import { kubectlInPod } from "./api-clients/kubectl.ts"
import { forwardInput, nodeSession, nodeSessionName } from "./api-clients/node-session.ts"
import { enqueue, openProxyPort, performOnProxyPort, proxyAt } from "./api-clients/proxy-port.ts"
import { clientOf, loopback, portOf, type Incoming } from "./servers/handler.ts"
import { closeStream, onReply, performOnStream } from "./api-clients/streams.ts"
import type { ProcessConfig } from "./contract.ts"
import type { Clients, ContainerHost } from "./process-table.ts"
import { hasMusl } from "./userland.ts"
import { testIssuerDiscovery } from "./api-clients/issuer-discovery.ts"
import { containerClock } from "../impairments.ts"
import { bashConnect, busyboxNc, openBsdNc } from "../../terminal/network/nc.ts"
import {
  bindNslookup,
  busyboxNslookup,
  oldBusyboxNslookup,
  searchingNslookup,
} from "../../terminal/network/nslookup.ts"

/** commands/system.ts decides which of these an image has. */
const clientPrograms: Readonly<Record<string, CallProgram>> = {
  [connectCommand]: bashConnect,
  wget: busyboxWget,
  curl,
  dig: { run: dig },
  "openbsd-nc": openBsdNc,
  "busybox-nc": busyboxNc,
  "bind-nslookup": bindNslookup,
  "new-nslookup": busyboxNslookup,
  "old-nslookup": oldBusyboxNslookup,
  "searching-nslookup": searchingNslookup,
  ping: busyboxPing,
  kubectl: { run: kubectlInPod },
  "kube-webhook-certgen": { run: certgen },
  "issuer-discovery": { run: testIssuerDiscovery },
  [nodeSessionName]: { run: nodeSession },
}

const requestTimeout = seconds(64)
const stepsMax = 2_000

interface Place {
  readonly host: ContainerHost
  readonly clients: Clients
}

/** Ids are negative, which keeps them apart from those of the container's other requests. */
const idOf = (flow: number, count: number): number => -(flow * stepsMax + count)

const driver: FlowDriver<Effect | NetworkEffect, Place> = {
  bodies: Object.fromEntries(Object.entries(clientPrograms).map(([name, { run }]) => [name, run])),
  resultsMax: stepsMax,
  flows: ({ clients }) => clients.flows,
  request: perform,
  done({ host, clients }, context, flow, { name }, result) {
    const process = clients.calls.get(flow)?.process ?? 0
    release(clients, context, flow)
    if (typeof result === "number") completeCommand(host, process, done(result))
    else startClient(host, process, name, result as ProgramArgs)
  },
  onLimitExceeded: ({ host, clients }, _, flow) =>
    completeCommand(host, clients.calls.get(flow)?.process ?? 0, done(1, "", `gave up after ${stepsMax} steps\n`)),
}

export function startClient(host: ContainerHost, process: number, name: string, args: ProgramArgs): void {
  const clients = (host.table.clients ??= { flows: noFlows(), net: noSockets(), calls: new Table() })
  clients.calls.set(clients.flows.next, Object.freeze({ process, count: 0, connection: "" }))
  start(driver, { host, clients }, host.context, name, args)
}

/** Passes a request to `kubectl proxy`. False if none listens on its port, or if it comes from outside the Pod. */
export function sendToProxy(host: ContainerHost, request: Incoming): boolean {
  const { clients } = host.table
  const flow = proxyAt(clients, portOf(request))
  if (!clients || flow === undefined || clientOf(request, host.config.address) !== loopback) return false
  if (enqueue(clients, flow, request)) resume(driver, { host, clients }, host.context, flow, [])
  return true
}

/** Drops the client of a process whose command has ended. */
export function abortClients(host: ContainerHost, id: number): void {
  const { clients } = host.table
  if (!clients) return
  for (const [flow, { process }] of clients.calls.clone().entries()) {
    if (process !== id) continue
    release(clients, host.context, flow)
    host.context.cancel(`client/${flow}`)
    drop(driver, { host, clients }, host.context, flow)
  }
}

function release(clients: Clients, context: Context, flow: number): void {
  closeStream(clients, context, flow)
  const connection = clients.calls.get(flow)?.connection
  if (connection) hangUp(context, clients.net, connection)
  clients.calls.delete(flow)
}

function perform(
  { host, clients }: Place,
  context: Context,
  flow: number,
  request: Effect | NetworkEffect,
): { readonly now: unknown } | "later" {
  const known = clients.calls.get(flow)
  const { config } = host
  const shell = host.table.active.get(known?.process ?? 0)?.shell
  if (!known || !shell) return "later"
  const files = (): ReturnType<typeof host.files> => withDescriptors(host.files(shell.directory), shell)
  const name = clients.flows.running.get(flow)?.name
  const isOnNode = name === nodeSessionName
  if (isOnNode && request.type === "upload") {
    clients.calls.set(flow, Object.freeze({ ...known, forwardsInput: request.tty ? "tty" : "pipe" }))
    forwardInput(host, known.process)
    return { now: null }
  }
  if (known.proxy && (request.type === "next" || request.type === "reply"))
    return performOnProxyPort(host, clients, flow, request)
  switch (request.type) {
    case "listen": {
      const isProxy = commandOf(host.table, known.process)?.argv.includes("proxy")
      return { now: isProxy ? openProxyPort(host, clients, flow, request.port) : null }
    }
    case "environment":
      return { now: { directory: shell.directory, env: shell.variables, writesTerminal: false } }
    case "activate ssh":
      activateSsh(context, ownAddress(context))
      return { now: null }
    case "edit":
      writeCommandOutput(host, known.process, {
        fd: 2,
        text: "editors are not simulated here: use sed, or ssh to the node\n",
      })
      return { now: null }
    case "send":
      if (known.stream) upload(context, clients.net, known.stream.handle, deepFreeze([request.item]))
      return { now: null }
    case "out":
      writeCommandOutput(host, known.process, {
        fd: request.stream === "stdout" ? 1 : 2,
        text: request.text,
      })
      return { now: null }
    case "file":
      if (isStdinPath(request.path))
        return { now: (clients.flows.running.get(flow)?.args as ProgramArgs | undefined)?.stdin ?? "" }
      return {
        now: (isUrl(request.path) ? undefined : files().read(request.path)) ?? { problem: "no such file or directory" },
      }
    case "keep": {
      // Unlike curl and wget, kubectl creates the directory of a file that it writes.
      if (name === "kubectl") return { now: performFileEffect(request, files()) }
      const problem = files().write(request.path, request.text)
      return { now: problem === undefined ? null : { problem } }
    }
    case "asks for AAAA":
      return { now: asksForAaaa(context) }
    case "directory":
      return { now: null }
    case "has musl":
      return { now: hasMusl(config) }
    case "instant":
      return { now: containerClock(context, config.container) }
    case "folder":
      return { now: performFileEffect(request, files()) }
    case "variable":
      return { now: own(commandOf(host.table, known.process)?.variables ?? {}, request.name) ?? null }
    case "http":
      send(clients, context, config, flow, request.request, "call")
      return "later"
    case "watch":
      if (name !== "kubectl" && !isOnNode)
        return { now: { status: 501, headers: {}, body: "streams are not simulated for this client in a container\n" } }
      send(clients, context, isOnNode ? { address: ownAddress(context) } : config, flow, request.request, "stream")
      return "later"
    case "next":
    case "unwatch":
    case "upload":
      return performOnStream(clients, context, flow, request)
    case "together":
      writeCommandOutput(host, known.process, {
        fd: 2,
        text: "several streams at once are not simulated in a container\n",
      })
      return { now: 1 }
    case "exchange":
    case "datagram":
    case "echo":
    case "question": {
      // Each result has advanced the count once, so that its duplicates are ignored.
      const count = request.type === "question" && request.continues ? known.count - 1 : known.count + 1
      clients.calls.set(flow, Object.freeze({ ...known, count }))
      const isLoopback = request.type === "echo" && request.address.startsWith("127.")
      const sent = isLoopback ? { ...request, address: config.address } : request
      sendNetworkRequest(context, `client/${flow}`, idOf(flow, count), sent, config.address)
      return "later"
    }
    default:
      return { now: null }
  }
}

function send(
  clients: Clients,
  context: Context,
  { address }: Pick<ProcessConfig, "address">,
  flow: number,
  request: Request,
  how: "call" | "stream",
): void {
  if (how === "stream") closeStream(clients, context, flow)
  const known = clients.calls.get(flow)
  if (!known) return
  // A request during a stream shares its connection.
  const isShared = known.stream !== undefined && known.stream.state !== "over"
  if (known.connection && !isShared) hangUp(context, clients.net, known.connection)
  const [host, port] = serverOf(request.endpoint)
  const connection = isShared
    ? known.connection
    : dial(context, clients.net, host === "localhost" ? address : host, port, address)
  const within = (request.withinMicros ?? requestTimeout) as Micros
  const handle = (how === "call" ? call : stream)(
    context,
    clients.net,
    connection,
    deepFreeze(payloadOf(request)),
    flow,
    within,
  )
  const fields = how === "call" ? { isCalling: true } : { stream: { handle, state: "opening", unread: [] } as const }
  clients.calls.set(flow, deepFreeze({ ...known, connection, ...fields }))
}

/** Handles a message for a network client. Returns false for any other message. */
export function handleClientEvent(host: ContainerHost, clients: Clients, body: Body): boolean {
  const { context } = host
  const answer = (flow: number, result: unknown): void => resume(driver, { host, clients }, context, flow, result)
  if (body.type === "flow/wake" && clients.calls.has(body.flow)) {
    answer(body.flow, null)
    return true
  }
  const deliver = (flow: number, reply: Parameters<typeof onReply>[3]): void => {
    const result = onReply(clients, context, flow, reply)
    const known = clients.calls.get(flow)
    if (result === undefined || !known) return
    clients.calls.set(flow, Object.freeze({ ...known, isCalling: false }))
    answer(flow, result)
  }
  if (body.type === "client/timeout") {
    deliver(body.flow, "timeout")
    return true
  }
  if ("connection" in body && clients.net.connections.has(body.connection)) {
    for (const delivery of receive(context, clients.net, body) ?? [])
      if ("tag" in delivery) deliver(delivery.tag as number, delivery)
    return true
  }
  const again = body.type === "exchange/again" ? body : undefined
  const received = again ? { id: Number(again.ask.tag), result: null } : resultOf(body)
  if (!received || !(received.id < 0)) return false
  if ("passed" in received && received.passed !== undefined)
    noteFlow(context, received.passed, body.type === "exchange/failed" ? "refused" : "over")
  const flow = Math.floor(-received.id / stepsMax)
  const known = clients.calls.get(flow)
  if (!known || idOf(flow, known.count) !== received.id) return true
  if (again) retryOpen(context, again)
  else {
    context.cancel(`client/${flow}`)
    clients.calls.set(flow, Object.freeze({ ...known, count: known.count + 1 }))
    answer(flow, received.result)
  }
  return true
}
