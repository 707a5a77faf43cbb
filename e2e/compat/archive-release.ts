// `npm run archive`: adds the version in package.json to archive/. It keeps the parts that exist.
import type { JsonObject } from "../../src/core/base/json.ts"
import { orreryVersion } from "../../src/core/base/orrery-version.ts"
import { translatableMessages } from "../../src/messages/translatable.ts"
import { latestProfile } from "../../src/world/cluster/profile-ids.ts"
import { latestEdition } from "../../src/teaching/practice/editions.ts"
import { builtinTemplates } from "../../src/tooling/archive/editions.ts"
import { lessonsDirectory } from "../../src/tooling/archive/lessons.ts"
import { builtinScenarios } from "../../src/tooling/archive/scenarios.ts"
import {
  isArchived,
  lastReleasedEdition,
  lastReleasedProfile,
  writeArchive,
  type ArchiveParts,
  type Part,
} from "../../src/tooling/archive/store.ts"
import { libraryIn } from "../../src/tooling/site/course.ts"
import { recordCorpus } from "./corpus/record.ts"
import { coveringCodes, sampleOf } from "./draws.ts"
import { recordPassingValues } from "./passing-values.ts"
import { initialData } from "./profile-data.ts"

/** Together these have every kind of host, unit and file. */
const sampleClusters: readonly JsonObject[] = [
  { nodes: 1, autoscaledNodes: 1 },
  {
    nodes: 2,
    controlPlanes: 2,
    etcd: 1,
    etcdTopology: "external",
    provider: "bare-metal",
    runtimes: ["cri-o", "docker"],
  },
  { nodes: 1, podNetwork: "flannel" },
  { nodes: 1, setup: "manual", version: "1.35" },
  { nodes: 1, controlPlanes: 2, setup: "manual", prepared: false },
]

async function archive<P extends Part>(
  part: P,
  collect: () => ArchiveParts[P] | Promise<ArchiveParts[P]>,
): Promise<void> {
  if (isArchived(orreryVersion, part)) return console.log(`Kept the ${part} of ${orreryVersion}`)
  writeArchive(orreryVersion, part, await collect())
  console.log(`Archived the ${part} of ${orreryVersion}`)
}

await archive("lessons", () => {
  const { courses, bundles } = libraryIn(lessonsDirectory)
  const lessons = courses.flatMap((course) => course.lessons)
  return Object.fromEntries(lessons.map(({ id, folder }) => [id, bundles[folder] ?? {}]))
})

await archive("scenarios", () =>
  Object.fromEntries(
    builtinScenarios().map(({ name, seed, topology, script }) => [
      name,
      { seed, topology: JSON.parse(JSON.stringify(topology)), script },
    ]),
  ),
)

await archive("experiments", recordPassingValues)

await archive("messages", () => Object.fromEntries(translatableMessages(["one", "other"])))

if (latestEdition > lastReleasedEdition()) {
  await archive("samples", () => Object.fromEntries(coveringCodes().map((code) => [code, sampleOf(code)])))
  // This marks the edition as released, so it comes last in case the run is interrupted.
  await archive("practice", () => ({
    edition: latestEdition,
    tasks: builtinTemplates("tasks", latestEdition),
    incidents: builtinTemplates("incidents", latestEdition),
  }))
} else console.log(`Edition ${latestEdition} is already archived`)

if (latestProfile > lastReleasedProfile())
  await archive("profiles", () =>
    sampleClusters
      .map((sample) => ({ profile: latestProfile, ...sample }))
      .map((cluster) => ({ cluster, data: initialData(cluster) })),
  )
else console.log(`Profile ${latestProfile} is already archived`)

await archive("corpus", recordCorpus)
