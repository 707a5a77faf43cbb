import type { Draw } from "../../teaching/lessons/assignments.ts"
import type { Library } from "../../teaching/lessons/contract.ts"
import { codeInName } from "../../teaching/practice/incidents/code.ts"
import { generateIncident, scenarioFileName } from "../../teaching/practice/incidents/generate.ts"
import { planIncident } from "../../teaching/practice/incidents/plan.ts"
import type { PreloadRequest } from "../../worker/protocol/protocol.ts"
import { bootKey, type SnapshotBytes } from "../../worker/protocol/snapshot.ts"
import { openingSnapshot } from "../../worker/session/opening-snapshot.ts"
import { readScenarioFile } from "../../world/cluster/scenario-file.ts"
import { loadCatalogue } from "../incident/catalogue.ts"

type Start = Omit<PreloadRequest, "type">

/** Each snapshot adds about 1 MB to the site, and seconds to its build. */
const incidentsMax = 20

/** The opening of each incident in a course that is the same for every student, by {@link bootKey}. */
export async function incidentSnapshots(library: Library): Promise<ReadonlyMap<string, SnapshotBytes>> {
  const snapshots = new Map<string, SnapshotBytes>()
  const starts = fixedIncidents(library).slice(0, incidentsMax)
  for (const [index, start] of starts.entries()) {
    console.error(`Simulating the past of incident ${index + 1} of ${starts.length}`)
    const snapshot = await openingSnapshot(start)
    if (snapshot) snapshots.set(bootKey(start.seed, start.topology, start.scenario), snapshot)
  }
  return snapshots
}

/** The requests with which the page starts those incidents. */
export const fixedIncidents = (library: Library): readonly Start[] =>
  [...linkedIncidents(library), ...unassignedDrills(library)].flatMap((draw) => startOf(draw) ?? [])

/** An exam, and a drill that a syllabus lists, run with each student's own seed. */
function unassignedDrills({ drills, bundles, syllabus }: Library): readonly Draw[] {
  const assignments = syllabus?.weeks.flatMap((week) => week.assignments) ?? []
  return drills
    .filter(({ path, isExam }) => !isExam && !assignments.some((each) => "key" in each && each.key === path))
    .map(({ path, file }) => ({ file, files: bundles[path] ?? {} }))
}

/** The incidents that a lesson or the syllabus links to by their code, except in exam mode. */
function linkedIncidents({ courses, bundles, syllabus }: Library): readonly Draw[] {
  const lessons = courses.flatMap((course) => course.lessons).map(({ folder }) => bundles[folder])
  const queries =
    JSON.stringify([syllabus, lessons])
      .replaceAll("&amp;", "&")
      .match(/\?[\w=&%-]+/g) ?? []
  const names = queries
    .map((query) => new URLSearchParams(query))
    .filter((query) => !query.has("exam"))
    .flatMap((query) => query.getAll("scenario"))
  return [...new Set(names)].flatMap((name) => {
    const code = codeInName(name)
    if (!code) return []
    const catalogue = loadCatalogue(code.edition)
    return { file: scenarioFileName, files: generateIncident(catalogue, planIncident(catalogue, code)).files }
  })
}

function startOf({ file, files }: Draw): Start | undefined {
  const read = readScenarioFile(files[file] ?? "", (name) => (Object.hasOwn(files, name) ? files[name] : undefined))
  if ("problems" in read || !("past" in read.scenario.script)) return undefined
  const { topology, script, seed } = read.scenario
  return { seed: topology.seed, topology, scenario: { type: "play/start", script, seed } }
}
