// `kubectl exec` in an etcd container. Its image has etcdctl and etcdutl, and no shell. Each run is a process of its own.
import { baseName } from "../../../core/base/base-name.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { Table } from "../../../core/base/table.ts"
import { type Micros, plus } from "../../../core/base/time.ts"
import { withWorkingDirectory } from "../../../machine/shell/working-directory.ts"
import {
  respondToRequest,
  type ExecCaller,
  execCallerOf,
  filesOf,
  type ProcessRequest,
  type ProcessConfig,
} from "../../../machine/containers/programs/contract.ts"
import { type Delivery, hangUp, receive } from "../../../machine/net/rpc.ts"
import { noSockets, type Sockets } from "../../../machine/net/sockets.ts"
import { type FlowDriver, type Flows, noFlows, resume, start } from "../../../core/sim/flows.ts"
import type { ActorId, Context, Program } from "../../../core/sim/types.ts"
import type { Effect } from "../../../machine/terminal/effects.ts"
import { performFileEffect } from "../../../machine/terminal/files.ts"
import type { NetworkEffect } from "../../../machine/terminal/network/effects.ts"
import { sendRpc } from "../../../machine/terminal/rpc.ts"
import { loadEtcdctl, loadEtcdutl } from "../../../commands/etcdctl/etcdctl.on-demand.ts"
import { programOnDemand } from "../../../machine/terminal/on-demand.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    etcdTool: { readonly type: "tool/begin" | "tool/exit" }
  }
}

const tools = { etcdctl: programOnDemand(loadEtcdctl).run, etcdutl: programOnDemand(loadEtcdutl).run }
const stepsMax = 10_000
const interruptedCode = 130

export interface Executions {
  /** The process of each session, by its requester's tag. */
  executions?: Table<string, ActorId>
}

type ToolConfig = {
  readonly process: ProcessConfig
  readonly argv: readonly string[]
  readonly asker: ExecCaller
}

/** Starts or ends a tool for the kubelet. Returns false for any other request. */
export function forwardExec(state: Executions, context: Context, process: ProcessConfig, ask: ProcessRequest): boolean {
  if (ask.type === "container/exec") {
    const name = baseName(ask.argv[0] ?? "")
    if (!Object.hasOwn(tools, name)) return false
    const executions = (state.executions ??= new Table())
    for (const [tag, actor] of executions.clone().entries()) if (!context.conditionOf(actor)) executions.delete(tag)
    const config: ToolConfig = { process, argv: [name, ...ask.argv.slice(1)], asker: execCallerOf(ask) }
    executions.set(ask.tag, context.spawn(name, etcdTool.name, deepFreeze(config)))
    return true
  }
  const isInterrupt = ask.type === "container/input" && ask.text.includes("\x03")
  const actor = isInterrupt || ask.type === "container/hangup" ? state.executions?.get(ask.tag) : undefined
  if (actor === undefined || !context.conditionOf(actor)) return false
  context.kill(actor, interruptedCode)
  if (isInterrupt) respondToRequest(context, ask, { type: "exited", code: interruptedCode, output: "" })
  return true
}

interface ToolState {
  readonly config: ToolConfig
  readonly net: Sockets
  readonly flows: Flows
  connection: string
  /** The operation that the command is waiting for. */
  awaits: "response" | "items" | "nothing"
  /** Stream items that the command has not read yet, and whether the stream has ended. */
  items: readonly unknown[]
  isOver: boolean
}

const onlyFlow = 1

const driver: FlowDriver<Effect | NetworkEffect, ToolState> = {
  bodies: tools,
  resultsMax: stepsMax,
  flows: ({ flows }) => flows,
  request: (state, context, _flow, ask) => answerTo(state, context, ask),
  done: (state, context, _flow, _record, code) => finish(state, context, code as number),
  onLimitExceeded: (state, context) => finish(state, context, 1),
}

/** One run of etcdctl or etcdutl, with the container's files and variables. */
export const etcdTool: Program<ToolState, ToolConfig> = {
  name: "etcd-tool",
  start(context, config) {
    context.timer("begin", plus(context.now, 1 as Micros), { type: "tool/begin" })
    return {
      config,
      net: noSockets(),
      flows: noFlows(),
      connection: "",
      awaits: "nothing",
      items: Object.freeze([]),
      isOver: false,
    }
  },
  handle(state, body, context) {
    const [name = "", ...argv] = state.config.argv
    if (body.type === "tool/begin") start(driver, state, context, name, { argv })
    else if (body.type === "tool/exit") context.exit(0)
    else if (body.type === "flow/wake") resume(driver, state, context, body.flow, null)
    else for (const delivery of receive(context, state.net, body) ?? []) onEvent(state, context, delivery)
  },
}

/** Exits a moment later, because what a process sends in its last turn is lost. */
function finish({ config }: ToolState, context: Context, code: number): void {
  respondToRequest(context, config.asker, { type: "exited", code, output: "" })
  context.timer("exit", plus(context.now, 1 as Micros), { type: "tool/exit" })
}

function answerTo(
  state: ToolState,
  context: Context,
  ask: Effect | NetworkEffect,
): { readonly now: unknown } | "later" {
  const { process, asker: requester } = state.config
  switch (ask.type) {
    case "out":
      if (requester.session)
        respondToRequest(context, requester, {
          type: "said",
          text: ask.text,
          ...(ask.stream === "stderr" ? { stderr: true } : {}),
        })
      return { now: null }
    case "file":
    case "folder":
    case "keep":
      return { now: performFileEffect(ask, withWorkingDirectory(filesOf(context, process), process.directory)) }
    case "variable":
      return { now: process.env[ask.name] ?? null }
    case "instant":
      return { now: context.epochMicros + context.now }
    case "question":
      return { now: "refused" }
    case "rpc":
      if (state.connection !== "") hangUp(context, state.net, state.connection)
      state.connection = sendRpc(context, state.net, ask, onlyFlow).connection
      state.awaits = "response"
      state.isOver = false
      return "later"
    case "next":
      if (state.items.length > 0 || state.isOver) return { now: takeItems(state) }
      state.awaits = "items"
      return "later"
    default:
      return { now: null }
  }
}

function takeItems(state: ToolState): readonly unknown[] | "over" {
  const { items } = state
  state.items = Object.freeze([])
  return items.length > 0 ? items : "over"
}

function onEvent(state: ToolState, context: Context, delivery: Delivery): void {
  if (!("tag" in delivery)) return
  const answer = (result: unknown): void => {
    state.awaits = "nothing"
    resume(driver, state, context, onlyFlow, result)
  }
  if (delivery.type === "response") return answer({ response: delivery.payload })
  if (delivery.type === "failed" && state.awaits === "response") return answer({ error: delivery.error })
  if (delivery.type === "chunk") state.items = deepFreeze([...state.items, ...delivery.items])
  else state.isOver = true
  if (state.awaits === "items") answer(takeItems(state))
}
