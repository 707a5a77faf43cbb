import { expect, test } from "vitest"
import type { Files } from "../../teaching/lessons/contract.ts"
import { readLibrary } from "../../teaching/lessons/read/library.ts"
import { FakePage } from "../../worker/fixtures/page.ts"
import { bootKey } from "../../worker/protocol/snapshot.ts"
import { fixedIncidents, incidentSnapshots } from "./incident-snapshots.ts"

const drill = (change: object = {}): string =>
  JSON.stringify({
    apiVersion: "orrery.dev/v1alpha1",
    kind: "Scenario",
    metadata: { name: "outage" },
    spec: { title: "Outage", past: "5s", goals: [{ name: "up", within: "1m", expect: "false" }], ...change },
  })

const index = (summary: string): string =>
  JSON.stringify({ tracks: [{ title: "Week 1", summary, items: ["outage.yaml"] }] })

function incidentsIn(files: Files): ReturnType<typeof fixedIncidents> {
  const library = readLibrary(files)
  expect(library.drills).toHaveLength(1)
  return fixedIncidents(library)
}

test("the page's request for a course's incident finds a snapshot that fits @medium", async () => {
  const snapshots = await incidentSnapshots(readLibrary({ "outage.yaml": drill() }))
  const page = new FakePage(1)
  page.send({ type: "scenario/read", id: 1, text: drill(), files: {} })
  const { topology, script, seed } = page.last("scenario/read")!.scenario!
  const scenario = { type: "play/start", script, seed } as const
  page.send({
    type: "boot",
    id: 0,
    seed: 1,
    topology,
    scenario,
    snapshot: snapshots.get(bootKey(1, topology, scenario)),
  })
  while (!page.last("booted")) await page.advance()
  const { now, scenarioRun } = await page.frame()
  expect([page.last("booted")?.restoredAt, scenarioRun?.openedAt]).toEqual([now, now])
})

test("exams, assigned drills and drills without a past get no snapshot", () => {
  expect(incidentsIn({ "outage.yaml": drill({ exam: {} }) })).toEqual([])
  expect(incidentsIn({ "outage.yaml": drill({ past: undefined }) })).toEqual([])
  expect(incidentsIn({ "outage.yaml": drill(), "index.yaml": index("On call") })).toEqual([])
})

test("a link counts once, unless it opens an exam or has an unknown code @medium", () => {
  const links = ["b1-7", "b1-7", "b1-88&exam", "z1-7"].map((code) => `https://example.org/?scenario=incident-${code}`)
  expect(incidentsIn({ "outage.yaml": drill(), "index.yaml": index(links.join(" ")) })).toMatchObject([
    { scenario: { script: { diagnosis: { incident: "B1-7" } } } },
  ])
})
