// What `ps`, `ss` and the other system tools see from inside a container.
import { commandOf, isReplaced } from "../../processes/table.ts"
import { pauseUser, processName } from "../host/processes.ts"
import { nodeProcesses, type ListedProcess, type System } from "../system-tools/system.ts"
import { isListening } from "./listening.ts"
import { hostNamespace, mainPidOf, neighboursOf } from "./pid-namespace.ts"
import { initPid, type ContainerHost } from "./process-table.ts"

/** `self` is the process that runs the tool. */
export function systemViewOf(host: ContainerHost, self: number): Omit<System, "files" | "isBusyBox"> {
  const {
    context,
    table,
    config: { address, security },
  } = host
  const ports = Array.from(
    table.ports.entries(),
    ([port, { process }]) => [port, isListening(host, process) ? pidOf(host, process) : null] as const,
  )
  return {
    context,
    processes: () => [...ownProcesses(host, self), ...otherProcesses(host)].toSorted((a, b) => a.pid - b.pid),
    podAddress: security.hostNetwork ? undefined : address,
    container: { security, commandPorts: new Map(ports) },
  }
}

/** Each foreground command is listed with the PID of its shell. */
function pidOf({ table }: ContainerHost, id: number): number {
  const process = table.active.get(id)
  return process && isReplaced(process) ? process.pid : id
}

/** A process that the runtime started has no parent inside the namespace. */
const listed = (pid: number, uid: number, argv: readonly string[]): ListedProcess => ({
  pid,
  parent: 0,
  uid,
  argv,
  name: processName(argv[0] ?? ""),
})

function ownProcesses(host: ContainerHost, self: number): readonly ListedProcess[] {
  const { table, config, context } = host
  const [main, uid] = [mainPidOf(config), config.security.user.uid]
  // A server is the main process and is not in the table.
  const byPid = new Map(table.active.has(main) ? [] : [[main, listed(main, uid, config.argv)]])
  for (const [id, process] of table.active.entries()) {
    const [argv, pid] = [commandOf(table, id)?.argv, pidOf(host, id)]
    // A command that has replaced its shell comes later and has the same PID.
    const parent = byPid.get(pid)?.parent ?? table.active.get(process.parent)?.pid ?? 0
    if (argv)
      byPid.set(pid, { ...listed(pid, uid, argv), parent, ...(id === self && { isSelf: true, since: context.now }) })
  }
  const since = context.processes.find(({ id }) => id === context.self)?.since ?? context.now
  return Array.from(byPid.values(), (each) => (each.pid === main ? { ...each, actor: context.self, since } : each))
}

function otherProcesses({ config, context }: ContainerHost): readonly ListedProcess[] {
  const { pidNamespace } = config
  if (pidNamespace?.id === hostNamespace) return nodeProcesses(context).filter(({ pid }) => pid !== pidNamespace.pid)
  return [
    ...(pidNamespace?.hasPause ? [listed(initPid, pauseUser, ["/pause"])] : []),
    ...(pidNamespace?.hasInit
      ? [listed(initPid, config.security.user.uid, ["/sbin/docker-init", "--", ...config.argv])]
      : []),
    ...neighboursOf(context, config).map(({ pid, uid, argv, actor }) => ({ ...listed(pid, uid, argv), actor })),
  ]
}
