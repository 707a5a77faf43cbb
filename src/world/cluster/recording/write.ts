import { assert } from "../../../core/base/assert.ts"
import type { HostEntry } from "../../../core/sim/kernel-api.ts"
import type { Saved } from "../../../core/sim/recording.ts"
import { hostsOf } from "../hosts.ts"
import { membersAfter } from "../topology-inputs.ts"
import { readTopology } from "../topology.ts"
import { addressOf } from "./addresses.ts"
import { inputsOf } from "./branch-inputs.ts"

/** A session in the current format, as files, links and browser storage hold it. `readSaved` is the inverse. */
export function writeSaved(saved: Saved): Saved<string> {
  const topology = readTopology(saved.topology)
  assert(!("error" in topology), "a session has a valid topology")
  const initial: readonly HostEntry[] = hostsOf(topology).map((spec) => ({ spec, removed: false }))
  const branches = saved.branches.map((branch) => {
    // A removed host keeps its position and its name, so the final list can name every recipient.
    const members = inputsOf(saved, branch.id).reduce((all, { body }) => membersAfter(topology, all, body), initial)
    return { ...branch, inputs: branch.inputs.map((input) => ({ ...input, to: addressOf(members, input.to) })) }
  })
  return { ...saved, version: 2, topology: { ...saved.topology, profile: topology.profile }, branches }
}
