import { hostsOf } from "../../world/cluster/hosts.ts"
import { inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import { readTopology } from "../../world/cluster/topology.ts"
import type { Saved } from "../../core/sim/recording.ts"
import { hostOf } from "../../core/sim/types.ts"
import type { TypedCommand } from "../protocol/lesson.ts"

/** The commands that the user ran on a recording's current branch, oldest first. */
export function typedCommands(saved: Saved): readonly TypedCommand[] {
  const topology = readTopology(saved.topology)
  const hosts = "error" in topology ? [] : hostsOf(topology)
  return inputsOf(saved, saved.branch).flatMap(({ at, to, body }) => {
    if (body.type !== "terminal/line" || body.line.trim() === "") return []
    return [{ at, host: hosts[hostOf(to) - 1]?.name ?? "", line: body.line.trim() }]
  })
}
