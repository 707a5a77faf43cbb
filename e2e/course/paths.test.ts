// Where the drills and the incidents stop. A cause that is no stop, such as a slow leak, has an empty list.
import { readFileSync } from "node:fs"
import { load } from "js-yaml"
import { expect, test } from "vitest"
import { openIncident, repairProblems } from "../../src/cli/incident/audit.ts"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { seconds } from "../../src/core/base/time.ts"
import { sampleCases } from "../../src/dev/testing/sample-cases.ts"
import { latestEdition } from "../../src/teaching/practice/editions.ts"
import type { Level } from "../../src/teaching/practice/incidents/code.ts"
import { generateIncident } from "../../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"
import { outcomeOf, pathsOfObjects, pathsOfRefusals, pathsOfVisitors } from "../../src/worker/fixtures/paths.ts"
import type { HeadlessCluster } from "../../src/world/cluster/headless-cluster.ts"
import { beforeAndAfterSolution, drills } from "./check-drills.ts"

type Stops = Record<string, readonly string[]>

const expected = load(readFileSync(new URL("fixtures/stops.yaml", import.meta.url), "utf8")) as {
  drills: Stops
  incidents: Stops
}
const catalogue = loadCatalogue()

/** Each is an object's key, "request" or "api", and then its gate and its field. */
function stopsIn(cluster: HeadlessCluster): readonly string[] {
  const paths = [
    ...pathsOfObjects(cluster),
    ...pathsOfRefusals(cluster, seconds(30)).map((path) => ["api", path] as const),
    ...pathsOfVisitors(cluster).map((path) => ["request", path] as const),
  ]
  return [...new Set(paths.map(([subject, path]) => `${subject} ${outcomeOf(path)}`))]
}

const trialDrain =
  "kubectl drain -l '!node-role.kubernetes.io/control-plane' --ignore-daemonsets --delete-emptydir-data --force --dry-run=server --timeout=3s"

const subjectOf = (stop: string): string => stop.split(" ", 1).join()

function expectStops(broken: HeadlessCluster, repaired: HeadlessCluster, stops: readonly string[] = []): void {
  // A budget stops nothing until a Pod is to be evicted.
  const provoke = stops.some((stop) => stop.includes(" at budget")) ? trialDrain : "true"
  broken.command(provoke)
  expect(stopsIn(broken)).toEqual(expect.arrayContaining([...stops]))
  repaired.run(seconds(40))
  repaired.command(provoke)
  const subjects = new Set(stops.map(subjectOf))
  expect(stopsIn(repaired).filter((each) => subjects.has(subjectOf(each)) && each.includes(" stopped "))).toEqual([])
}

const withStops = (stops: Stops, id: string): boolean => (stops[id]?.length ?? 0) > 0

test("every drill and every cause is listed @slow", () => {
  expect(Object.keys(expected.drills).toSorted()).toEqual(drills.toSorted())
  expect(Object.keys(expected.incidents).toSorted()).toEqual(catalogue.causes.map(({ id }) => id).toSorted())
})

const stoppedDrills = drills.filter((name) => withStops(expected.drills, name))
const stoppedCauses = catalogue.causes.filter(({ id }) => withStops(expected.incidents, id))

test.each(sampleCases(stoppedDrills, 3))("the drill %s stops where it is listed, until it is solved @slow", (name) => {
  expectStops(...beforeAndAfterSolution(name), expected.drills[name])
})

test.for(sampleCases(stoppedCauses, 3))(
  "the cause $id stops where it is listed, until it is repaired @slow",
  (cause) => {
    const plan = planIncident(catalogue, { edition: latestEdition, level: cause.level as Level, seed: 1 }, cause)
    const generated = generateIncident(catalogue, plan)
    const broken = openIncident(generated.files)
    if (typeof broken === "string") expect.fail(broken)
    const repaired = broken.fork()
    expect(repairProblems(repaired, generated)).toEqual([])
    expectStops(broken, repaired, expected.incidents[cause.id])
  },
)
