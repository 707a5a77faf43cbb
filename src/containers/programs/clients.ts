// Runs the terminal's network clients (curl, wget, dig) in a container, from the Pod's address and with the Pod's files.
import { deepFreeze } from "../../base/freeze.ts"
import { seconds, type Micros } from "../../base/time.ts"
import { Table } from "../../base/table.ts"
import { retryOpen, type RetryOpen } from "../../net/exchange.ts"
import { call, hangUp, receive } from "../../net/rpc.ts"
import { dial, noSockets } from "../../net/sockets.ts"
import { withDescriptors } from "../../shell/index.ts"
import { drop, noFlows, resume, start, type FlowDriver } from "../../sim/flows.ts"
import type { Body, Context } from "../../sim/types.ts"
import { isUrl, type Effect, type Request } from "../../terminal/effects.ts"
import { payloadOf, serverOf } from "../../terminal/calls.ts"
import type { CallProgram, ProgramArgs } from "../../terminal/machine.ts"
import { resultOf, sendNetworkRequest } from "../../terminal/network/driver.ts"
import type { NetworkEffect } from "../../terminal/network/effects.ts"
import { curl } from "../../terminal/network/curl.ts"
import { dig } from "../../terminal/network/dig.ts"
import { busyboxWget } from "../../terminal/network/wget.ts"
import { noteFlow } from "../../net/conntrack.ts"
import { withWorkingDirectory } from "../files/working-directory.ts"
import { filesOf, type ProcessConfig } from "./contract.ts"
import { completeCommand, writeCommandOutput } from "./run-output.ts"
import type { Clients, Runs } from "./run-state.ts"

/** Every image with a shell has wget; the others must be listed by the image. */
const clientPrograms: Readonly<Record<string, CallProgram>> = { wget: busyboxWget, curl, dig: { run: dig } }

const requestTimeout = seconds(64)
const stepsMax = 2_000

interface Place {
  readonly runs: Runs
  readonly clients: Clients
  readonly config: ProcessConfig
}

/** Ids are negative, which keeps them apart from those of the container's other requests. */
const idOf = (flow: number, count: number): number => -(flow * stepsMax + count)

const driver: FlowDriver<Effect | NetworkEffect, Place> = {
  bodies: Object.fromEntries(Object.entries(clientPrograms).map(([name, { run }]) => [name, run])),
  resultsMax: stepsMax,
  flows: ({ clients }) => clients.flows,
  request: answerTo,
  done: (place, context, flow, _, code) => finish(place, context, flow, code as number, ""),
  onLimitExceeded: (place, context, flow) => finish(place, context, flow, 1, `gave up after ${stepsMax} steps\n`),
}

export function startClient(
  runs: Runs,
  context: Context,
  config: ProcessConfig,
  run: number,
  name: string,
  args: ProgramArgs,
): void {
  const clients = (runs.clients ??= { flows: noFlows(), net: noSockets(), calls: new Table() })
  clients.calls.set(clients.flows.next, Object.freeze({ run, count: 0, connection: "" }))
  start(driver, { runs, clients, config }, context, name, args)
}

function finish(place: Place, context: Context, flow: number, code: number, errors: string): void {
  const run = place.clients.calls.get(flow)?.run ?? 0
  release(place.clients, context, flow)
  completeCommand(place.runs, context, place.config, run, { code, output: "", errors })
}

function release(clients: Clients, context: Context, flow: number): void {
  const connection = clients.calls.get(flow)?.connection
  if (connection) hangUp(context, clients.net, connection)
  clients.calls.delete(flow)
}

function answerTo(
  { runs, clients, config }: Place,
  context: Context,
  flow: number,
  request: Effect | NetworkEffect,
): { readonly now: unknown } | "later" {
  const known = clients.calls.get(flow)
  const shell = runs.active.get(known?.run ?? 0)?.shell
  if (!known || !shell) {
    // Its run was killed while it printed.
    release(clients, context, flow)
    drop(driver, { runs, clients, config }, context, flow)
    return "later"
  }
  const files = (): ReturnType<typeof filesOf> =>
    withDescriptors(withWorkingDirectory(filesOf(context, config), shell.directory), shell)
  switch (request.type) {
    case "out":
      writeCommandOutput(runs, context, config, known.run, {
        fd: request.stream === "stdout" ? 1 : 2,
        text: request.text,
      })
      return { now: null }
    case "file":
      return {
        now: (isUrl(request.path) ? undefined : files().read(request.path)) ?? { problem: "no such file or directory" },
      }
    case "keep": {
      const problem = files().write(request.path, request.text)
      return { now: problem === undefined ? null : { problem } }
    }
    case "instant":
      return { now: context.epochMicros + context.now }
    case "http":
      clients.calls.set(
        flow,
        Object.freeze({ ...known, connection: send(clients, context, config, flow, request.request) }),
      )
      return "later"
    case "watch":
      return {
        now: {
          status: 501,
          headers: {},
          body: "watches and followed logs are not simulated for clients in a container\n",
        },
      }
    case "exchange":
    case "echo":
    case "question": {
      const count = known.count + 1
      clients.calls.set(flow, Object.freeze({ ...known, count }))
      sendNetworkRequest(context, `client/${flow}`, idOf(flow, count), request, config.address)
      return "later"
    }
    default:
      return { now: null }
  }
}

function send(clients: Clients, context: Context, { address }: ProcessConfig, flow: number, request: Request): string {
  const previous = clients.calls.get(flow)?.connection
  if (previous) hangUp(context, clients.net, previous)
  const connection = dial(context, clients.net, ...serverOf(request.endpoint), address)
  call(
    context,
    clients.net,
    connection,
    deepFreeze(payloadOf(request)),
    flow,
    (request.withinMicros ?? requestTimeout) as Micros,
  )
  return connection
}

/** Handles a message for a network client. Returns false for any other message. */
export function handleClientEvent(runs: Runs, context: Context, config: ProcessConfig, body: Body): boolean {
  const { clients } = runs
  if (!clients) return false
  const place = { runs, clients, config }
  const answer = (flow: number, result: unknown): void => {
    if (runs.active.get(clients.calls.get(flow)?.run ?? 0)?.waits && clients.calls.has(flow))
      return resume(driver, place, context, flow, result)
    release(clients, context, flow)
    drop(driver, place, context, flow)
  }
  if (clients.net.connections.has((body as { readonly connection?: string }).connection ?? "")) {
    for (const delivery of receive(context, clients.net, body) ?? [])
      if (delivery.type === "response") answer(delivery.tag as number, delivery.payload)
      else if (delivery.type === "failed") answer(delivery.tag as number, { error: delivery.error })
    return true
  }
  const again = body.type === "exchange/again" ? (body as RetryOpen) : undefined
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
