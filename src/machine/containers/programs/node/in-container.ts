// Connects Node.js programs to a container's processes.
import { completeCommand, writeCommandOutput } from "../../../processes/lifecycle.ts"
import { isReplaced } from "../../../processes/table.ts"
import { done } from "../../../shell/commands/contract.ts"
import type { Body } from "../../../../core/sim/types.ts"
import { initPid, type ContainerHost } from "../process-table.ts"
import { node } from "./resident.ts"
import type { Host } from "./state.ts"
import { takeInput } from "../../../processes/input.ts"

const nodeHostOf = (host: ContainerHost, id: number): Host => ({
  context: host.context,
  config: host.config,
  get files() {
    return host.files("/")
  },
  pid: host.table.active.get(id)?.pid ?? id,
  get isInit() {
    const process = host.table.active.get(id)
    return process?.pid === initPid && isReplaced(process)
  },
  read: () => takeInput(host, id),
  write: (fd, text) => writeCommandOutput(host, id, { fd, text }),
  exit: (code) => completeCommand(host, id, done(code)),
})

export function startNode(host: ContainerHost, id: number, launch: object): void {
  node.start((host.table.nodes ??= node.initial()), nodeHostOf(host, id), id, launch)
}

export const onNodeEvent = (host: ContainerHost, body: Body): boolean =>
  host.table.nodes !== undefined && node.handle(host.table.nodes, host.context, body, (id) => nodeHostOf(host, id))

export const signalNode = (host: ContainerHost, id: number, name: string): boolean =>
  host.table.nodes !== undefined && node.signal(host.table.nodes, nodeHostOf(host, id), id, name)

export function resumeNode(host: ContainerHost, id: number): void {
  if (host.table.nodes) node.resume(host.table.nodes, nodeHostOf(host, id), id)
}

export function dropNode({ table, context }: ContainerHost, id: number): void {
  if (table.nodes) node.drop(table.nodes, context, id)
}
