import type { Kernel } from "../../../core/sim/kernel.ts"
import { endOf, type Track } from "../../../teaching/path/contract.ts"
import type { ClusterSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import type { Topology } from "../../../world/cluster/topology.ts"
import { tryCommands, type TriedCommand } from "../../../world/cluster/try-commands.ts"
import { PacketCapture } from "../../observers/packets/packet-capture.ts"
import { inOrderOfTime, notableAmong, type SentRequest } from "../../paths/learners-requests.ts"
import { pathOfRequest } from "../../paths/paths.on-demand.ts"

/** `kubectl exec` that is allowed says nothing about the command that it runs. */
const onlyOpensSession = (request: SentRequest): boolean =>
  "entry" in request && request.entry.code < 400 && ["exec", "attach"].includes(request.entry.subresource)

/**
 * The track of the request that a command sends, unless it disagrees with the command's exit code. The command gets a
 * copy of the cluster to itself, because a request does not say which command has sent it.
 */
export function triedTrack(
  command: TriedCommand,
  succeeds: boolean,
  { kernel, topology }: { readonly kernel: Kernel; readonly topology: Topology },
  snapshotOf: (kernel: Kernel) => ClusterSnapshot,
): Track | undefined {
  let observed: { readonly copy: Kernel; readonly capture: PacketCapture } | undefined
  tryCommands(kernel, topology, [command], (copy) => (observed = { copy, capture: new PacketCapture(copy) }))
  if (!observed) return undefined
  const { copy, capture } = observed
  const request = notableAmong(inOrderOfTime(capture.commands, capture.api.all), [])
  if (!request || onlyOpensSession(request)) return undefined
  // The tracks before it are the calls that its server has made.
  const track = pathOfRequest(request, snapshotOf(copy)).tracks.at(-1)
  const isComplete = track !== undefined && endOf(track) === undefined
  return isComplete === succeeds ? track : undefined
}
