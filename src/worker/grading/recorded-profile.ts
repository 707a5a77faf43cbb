// A file that names no profile runs on the default of the student's release, so work on it is graded on that profile.
import type { JsonObject } from "../../core/base/json.ts"
import type { Lesson } from "../../teaching/lessons/contract.ts"
import { earlierDefaultProfiles } from "../../world/cluster/profile-ids.ts"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { readTopology } from "../../world/cluster/topology.ts"

/**
 * The earlier profile on which a recording of a file's cluster is graded, if any. A recording cannot choose a profile
 * that was never the default, or one that lacks something which the cluster asks for.
 */
function earlierProfile(cluster: JsonObject, recorded: JsonObject): number | undefined {
  return earlierDefaultProfiles.find(
    (profile) => profile === recorded["profile"] && !("error" in readTopology({ ...cluster, profile })),
  )
}

/** The scenario that a recording with the topology `recorded` is graded against. */
export function scenarioAsRecorded(scenario: ScenarioFile, recorded: JsonObject): ScenarioFile {
  const { topology, namesNoProfile } = scenario
  const profile = namesNoProfile && earlierProfile(JSON.parse(JSON.stringify(topology)) as JsonObject, recorded)
  return profile === undefined ? scenario : { ...scenario, topology: { ...topology, profile } }
}

/** The cluster in which a recording of a lesson is replayed. */
export function clusterAsRecorded({ cluster, namesNoProfile }: Lesson, recorded: JsonObject): JsonObject {
  const profile = namesNoProfile && earlierProfile(cluster, recorded)
  return profile === undefined ? cluster : { ...cluster, profile }
}
