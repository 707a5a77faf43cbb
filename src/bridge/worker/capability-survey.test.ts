import { expect, it } from "vitest"
import { seconds, type Micros } from "../../base/time.ts"
import { abilities, type Findings, type MachineDeed } from "../../resilience/failure-impact/contract.ts"
import { partsOf } from "../../resilience/failure-impact/parts.ts"
import { defaultTopology } from "../../cluster/topology.ts"
import { inputOf } from "./actions.ts"
import { openChronicle, runTo } from "../fixtures/history.ts"
import type { Survey, SurveyOrder } from "../../protocol/survey.ts"
import { Surveyor } from "./capability-survey.ts"

const signs = { yes: "yes", partly: "partly", no: "-", unknown: "?" } as const
const rowOf = (name: string, cells: readonly string[]): string =>
  [name.padEnd(40), ...cells.map((cell) => cell.padEnd(11))].join("").trimEnd()
const cellsOf = (findings: Findings): readonly string[] => abilities.map((ability) => signs[findings[ability].works])
const nameOf = ({ part }: Survey): string =>
  part ? `${part.name} ${part.how} for ${part.micros / 1_000_000} s` : "nothing"

it("measures the impact of each component's failure in scratch worlds, without changing the history", async () => {
  const chronicle = await openChronicle(defaultTopology, 1)
  await runTo(chronicle, seconds(60))
  const hash = await chronicle.hash()
  const surveyor = new Surveyor(chronicle, () => Promise.resolve())
  const rows = [rowOf("away", abilities)]
  const ask = async (of: SurveyOrder["of"]): Promise<Survey | undefined> =>
    (await surveyor.tell({ type: "survey", id: 1, of })).survey
  for (let each = await ask("first"); each; each = await ask("next"))
    rows.push(rowOf(nameOf(each), cellsOf(each.findings)))
  expect(rows.join("\n")).toMatchInlineSnapshot(`
    "away                                    reads      writes     scheduling healing    traffic    names
    etcd stopped for 3 s                    -          -          -          -          yes        yes
    kube-apiserver stopped for 3 s          -          -          -          -          yes        yes
    kube-controller-manager stopped for 3 s yes        yes        yes        -          yes        yes
    kube-scheduler stopped for 3 s          yes        yes        -          -          yes        yes
    kubelet stopped for 75 s                yes        yes        yes        yes        yes        yes
    containerd stopped for 75 s             yes        yes        yes        yes        yes        yes
    kube-proxy hung for 75 s                yes        yes        yes        yes        yes        yes
    node-1 down for 3 s                     yes        yes        yes        -          partly     yes
    node-1 down for 75 s                    yes        yes        yes        yes        yes        yes
    coredns hung for 3 s                    yes        yes        yes        yes        yes        -"
  `)
  // A request for one component measures only that one, and ends the series.
  const { survey } = await surveyor.tell({ type: "survey", id: 1, of: "first", part: "kube-scheduler" })
  expect([survey && nameOf(survey), await ask("next")]).toEqual(["kube-scheduler stopped for 3 s", undefined])
  expect(await chronicle.hash()).toBe(hash)
}, 300_000)

it("every capability works again after each component has failed and recovered", async () => {
  const chronicle = await openChronicle(defaultTopology, 1)
  await runTo(chronicle, seconds(60))
  const give = async (deeds: readonly MachineDeed[], micros: Micros): Promise<void> => {
    for (const deed of deeds) {
      const input = inputOf(deed, chronicle.local.kernel.hosts)
      if ("to" in input) chronicle.input(input.to, input.body)
    }
    await runTo(chronicle, (chronicle.now + micros) as Micros)
  }
  const parts = partsOf(await chronicle.machines())
  for (const { ends, mends, micros } of parts) {
    await give(ends, micros)
    await give(mends, seconds(30))
  }
  const surveyed = await new Surveyor(chronicle, () => Promise.resolve()).now(undefined)
  expect([parts.length, cellsOf(surveyed.findings)]).toEqual([10, ["yes", "yes", "yes", "yes", "yes", "yes"]])
}, 300_000)
