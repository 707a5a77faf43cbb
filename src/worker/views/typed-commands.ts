import { hostsOf } from "../../world/cluster/hosts.ts"
import { inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import { readTopology } from "../../world/cluster/topology.ts"
import type { Saved } from "../../core/sim/recording.ts"
import { hostOf } from "../../core/sim/types.ts"
import type { TypedCommand } from "../protocol/lesson.ts"

/** The commands that the user ran on a recording's current branch, also in an ssh session, oldest first. */
export function typedCommands(saved: Saved): readonly TypedCommand[] {
  const topology = readTopology(saved.topology)
  const hosts = "error" in topology ? [] : hostsOf(topology)
  const sshHosts = new Map<string, string | undefined>()
  const commands = inputsOf(saved, saved.branch).flatMap(({ at, to, body }) => {
    if (body.type === "terminal/type") {
      const host = sshHosts.get(body.run)
      return host === undefined ? [] : [{ at, host, line: body.text.trim() }]
    }
    if (body.type !== "terminal/line") return []
    sshHosts.set(body.run, /^\s*ssh (?:\w+@)?([\w.-]+)\s*$/.exec(body.line)?.[1])
    return [{ at, host: hosts[hostOf(to) - 1]?.name ?? "", line: body.line.trim() }]
  })
  return commands.filter(({ line }) => line !== "")
}
