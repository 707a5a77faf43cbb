// @slow
import { expect, it } from "vitest"
import { seconds, type Micros } from "../../core/base/time.ts"
import { capabilities, type Findings, type MachineAction } from "../../teaching/resilience/failure-impact/contract.ts"
import { outagesOf } from "../../teaching/resilience/failure-impact/outages.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { inputOf } from "./actions.ts"
import { openHistory, runTo } from "../fixtures/history.ts"
import type { FailureImpact, FailureImpactRequest } from "../protocol/failure-impact.ts"
import { FailureImpactAnalyzer } from "./failure-impact.ts"

const signs = { yes: "yes", partly: "partly", no: "-", unknown: "?" } as const
const rowOf = (name: string, cells: readonly string[]): string =>
  [name.padEnd(40), ...cells.map((cell) => cell.padEnd(11))].join("").trimEnd()
const cellsOf = (findings: Findings): readonly string[] => capabilities.map((ability) => signs[findings[ability].works])
const nameOf = ({ component }: FailureImpact): string =>
  component ? `${component.name} ${component.how} for ${component.micros / 1_000_000} s` : "nothing"

it("measures the impact of each component's failure in copies of the simulation, without changing the history", async () => {
  const history = await openHistory(defaultTopology, 1)
  await runTo(history, seconds(60))
  const hash = await history.hash()
  const analyzer = new FailureImpactAnalyzer(history, () => Promise.resolve())
  const rows = [rowOf("away", capabilities)]
  const measure = async (of: FailureImpactRequest["of"]): Promise<FailureImpact | undefined> =>
    (await analyzer.handle({ type: "survey", id: 1, of })).impact
  for (let each = await measure("first"); each; each = await measure("next"))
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
  // A request for one component measures only that component, so a following "next" request returns nothing.
  const { impact } = await analyzer.handle({ type: "survey", id: 1, of: "first", component: "kube-scheduler" })
  expect([impact && nameOf(impact), await measure("next")]).toEqual(["kube-scheduler stopped for 3 s", undefined])
  expect(await history.hash()).toBe(hash)
}, 300_000)

it("every capability works again after each component has failed and recovered @long", async () => {
  const history = await openHistory(defaultTopology, 1)
  await runTo(history, seconds(60))
  const perform = async (actions: readonly MachineAction[], micros: Micros): Promise<void> => {
    for (const action of actions) {
      const input = inputOf(action, history.local.kernel.hosts)
      if ("to" in input) history.input(input.to, input.body)
    }
    await runTo(history, (history.now + micros) as Micros)
  }
  const components = outagesOf(await history.machines())
  for (const { failActions, recoverActions, micros } of components) {
    await perform(failActions, micros)
    await perform(recoverActions, seconds(30))
  }
  const impact = await new FailureImpactAnalyzer(history, () => Promise.resolve()).measureNow(undefined)
  expect([components.length, cellsOf(impact.findings)]).toEqual([10, ["yes", "yes", "yes", "yes", "yes", "yes"]])
}, 300_000)
