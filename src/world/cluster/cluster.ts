import { deepFreeze } from "../../core/base/freeze.ts"
import type { Micros } from "../../core/base/time.ts"
import { fabric } from "../../machine/net/fabric.ts"
import { defaultLatencies, floorBetweenHosts } from "../../machine/net/places.ts"
import type { Setup } from "../../core/sim/kernel-api.ts"
import type { Recording } from "../../core/sim/recording.ts"
import { World, type Split } from "../../core/sim/world.ts"
import { bootedWorld } from "./boot-cache.ts"
import { engineId } from "./engine-id.ts"
import { withSeededEtcd } from "./etcd/seeded.ts"
import { headStart } from "./epoch.ts"
import { hostsOf, shardOf } from "./hosts.ts"
import { withNetworkFacts, withOperatingSystem } from "./operating-system.ts"
import { noteOutcome } from "./outcomes.ts"
import { profileOf } from "./profiles.ts"
import { programs } from "./programs.ts"
import { newMilestones } from "./recording/milestones.ts"
import { changeOf } from "./topology-inputs.ts"
import { readTopology, type Topology } from "./topology.ts"
import type { HostSpec } from "../../core/sim/types.ts"
import { kubeadmSetup } from "./kubeadm-setup.ts"
import { runtimeSetup } from "./node-runtime.ts"
import { withNodeFiles } from "./node-files.ts"
import { labSetup } from "./lab-environment.ts"
import { recordedSeconds, type CommitTime } from "../../core/sim/commit-times.ts"
import { journalLimits } from "./journal/journal.ts"
import { journalWriter } from "./journal/writer.ts"
import { withExamUser } from "./exam-hosts.ts"

export interface Cluster {
  readonly setup: Setup
  /**
   * How the hosts are divided among shards, which are parts of the simulation that can run in separate workers.
   * Undefined for a single shard.
   */
  readonly split: Split | undefined
}

interface ClusterOptions {
  readonly epochMicros: number
  readonly shards: number
  readonly strict?: boolean
  /** Those of the recording that the cluster will replay. */
  readonly commits?: readonly CommitTime[] | undefined
}

/** Prepares a topology to run: its hosts, programs and network, and its split into shards. */
export function openCluster(topology: Topology, options: ClusterOptions): Cluster {
  // Actors keep parts of it in their states, and a copy that was posted to a worker is no longer frozen.
  deepFreeze(topology)
  const withSetup = kubeadmSetup(topology)
  const withRuntime = runtimeSetup(topology)
  const withLab = labSetup(topology)
  const provision = (spec: HostSpec): HostSpec => {
    const withFiles = withNodeFiles(withSeededEtcd(spec, topology, options.epochMicros), topology, options.epochMicros)
    const installed = withLab(withRuntime(withSetup(withFiles)))
    return withExamUser(
      withNetworkFacts(withOperatingSystem(installed, topology), topology),
      topology,
      options.epochMicros,
    )
  }
  const change: Setup["change"] = (members, body) => {
    const changed = changeOf(topology, members, body)
    return changed && { ...changed, joins: changed.joins.map(provision) }
  }
  const setup: Setup = {
    seed: topology.seed,
    epochMicros: options.epochMicros,
    hosts: hostsOf(topology).map(provision),
    programs,
    fabric: fabric(),
    sharedStreams: profileOf(topology).sharedStreams ?? false,
    noteOutcome,
    newMilestones,
    journal: options.shards === 1 && topology.nodes <= journalLimits.nodes ? journalWriter : undefined,
    dateCommit: ({ key }, at) => recordedSeconds(options.commits ?? [], key, at),
    change,
    strict: options.strict ?? false,
  }
  if (options.shards === 1) return { setup, split: undefined }
  const shards = shardOf(topology, options.shards)
  return { setup, split: { shards: options.shards, shardOf: shards, floor: floorBetweenHosts(defaultLatencies) } }
}

/**
 * Replays a recording up to `until`. Returns the simulation at that time, or an error if the recording's topology is
 * invalid.
 */
export function replay(recording: Recording, until: Micros): World | { readonly error: string } {
  const topology = readTopology({ ...recording.topology, seed: recording.seed })
  if ("error" in topology) return topology
  const world = worldToReplay(topology, recording, until)
  world.run(until)
  return world
}

/**
 * A world that will receive a recording's inputs, for a replay that goes at least to `until`. It starts as a copy of a
 * booted cluster if nothing was recorded in the first minute, and otherwise at time 0.
 */
export function worldToReplay(
  topology: Topology,
  { epochMicros, inputs, commits = [] }: Pick<Recording, "epochMicros" | "inputs" | "commits">,
  until: Micros,
): World {
  const { setup } = openCluster(topology, { epochMicros, shards: 1, commits })
  const isAfterBoot = until >= headStart && [...inputs, ...commits].every(({ at }) => at > headStart)
  const world = isAfterBoot ? bootedWorld(topology, setup, headStart) : new World(setup)
  world.addInputs(inputs)
  return world
}

export { engineId }
