// What a case shows of its finished run.
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Path, Track } from "../../teaching/path/contract.ts"
import type { ClusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import { tryCommands } from "../../world/cluster/try-commands.ts"
import type { ExperimentRunner } from "../../world/experiments/experiment-runner.ts"
import { objectPath } from "../paths/paths.on-demand.ts"
import type { CaseEvidence, CasePlan } from "../protocol/experiment.ts"
import { triedTrack } from "./panels/tried-track.ts"
import { visibleCluster } from "./visible-cluster.ts"

const snapshotOf = (kernel: Kernel): ClusterSnapshot => visibleCluster(kernel, { seeInternals: true, seeFaults: true })

/** The runner must have been given the review's step as its `changeStep`. */
export function caseEvidence(runner: ExperimentRunner, topology: Topology, plan: CasePlan): CaseEvidence {
  const { commands, review } = plan
  if (!review) return runner.evidence(commands)
  const { shows, commandsBefore } = review
  const proposal = runner.proposal(commandsBefore)
  const tracks = shows === "requests" ? commands.map((line) => trackOf(line, runner.kernel, topology)) : []
  const evidence = runner.evidence(commands.filter((_, i) => !tracks[i]))
  const drawn = tracks.filter((track) => track !== undefined)
  const ofRequests: Path | undefined = drawn.length > 0 ? { tracks: drawn } : undefined
  const path = shows.includes("/") ? objectPath(shows, snapshotOf(runner.kernel)) : ofRequests
  return { ...evidence, ...(proposal && { proposal }), ...(path && { path }) }
}

/** A comment after the command is the track's label. */
function trackOf(line: string, kernel: Kernel, topology: Topology): Track | undefined {
  const exit = tryCommands(kernel, topology, [{ line }])?.[0]?.exit
  const track = exit === undefined ? undefined : triedTrack({ line }, exit === 0, { kernel, topology }, snapshotOf)
  return track && { ...track, id: line, label: /\s# ([^#]+)$/.exec(line)?.[1] ?? track.label }
}
