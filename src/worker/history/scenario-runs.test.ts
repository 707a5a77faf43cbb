import { expect, it } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { replay } from "../../world/cluster/cluster.ts"
import { readSaved } from "../../world/cluster/recording/read.ts"
import type { Recording } from "../../core/sim/recording.ts"
import { outage } from "../../dev/testing/scenario-fixtures.ts"
import type { WrittenScript, WrittenStep } from "../../world/scenarios/script/written.ts"
import { FakePage } from "../fixtures/page.ts"
import type { ScenarioInput, ScenarioRunView } from "../protocol/scenario.ts"
import type { EventLogLine } from "../protocol/protocol.ts"

/** The latest scenario run that the page received. */
const scenarioRunOf = ({ responses }: FakePage): ScenarioRunView | null | undefined =>
  responses
    .flatMap((response) =>
      response.type === "frame" && response.scenarioRun !== undefined ? [response.scenarioRun] : [],
    )
    .at(-1)

/** The lines that the page's event log would show, starting again at each frame with `resetLines`. */
const linesOf = ({ responses }: FakePage): readonly EventLogLine[] =>
  responses.reduce<readonly EventLogLine[]>(
    (lines, response) =>
      response.type === "frame" ? [...(response.resetLines ? [] : lines), ...response.lines] : lines,
    [],
  )

/** Requests frames until no lines are left, since each frame holds only a limited number. */
async function drainLines(page: FakePage): Promise<void> {
  while ((await page.frame()).lines.length > 0);
}

async function until(page: FakePage, when: string): Promise<void> {
  page.send({ type: "until", id: 1, when, within: seconds(600) })
  for (let i = 0; i < 500 && page.last("reached") === undefined; i++) await page.frame()
}

it("a scenario run is reported as it progresses, runs until an expression is true, and replays from the recording @slow", async () => {
  const page = await new FakePage().boot(1)
  page.send({ type: "play", input: { type: "play/start", script: outage } })
  await until(page, "node(victim).ready == 'Unknown'")
  expect(page.last("reached")).toEqual({ type: "reached", id: 1, holds: true })
  page.send({
    type: "evaluate",
    id: 2,
    expressions: [
      "nodeMonitorGracePeriod",
      "victim",
      "since('outage') > duration('40s') && since('outage') < duration('1m')",
      "vctim",
    ],
  })
  await page.frame()
  const scenarioRun = scenarioRunOf(page)
  const values = page.last("evaluated")?.values ?? []
  const victim = scenarioRun?.params["victim"] as string
  expect(values).toMatchObject([
    { text: "50s" },
    { text: victim },
    { value: true },
    { error: "undeclared reference to 'vctim'" },
  ])
  expect(scenarioRun).toMatchObject({
    title: "A node dies",
    status: "playing",
    steps: [
      { name: "outage", act: "NodeCrash" },
      { name: "told", act: "say" },
    ],
    goals: [
      { name: "served", state: "open" },
      { name: "recovered", state: "open", why: `Pods are still bound to ${victim}.` },
    ],
  })
  const { recording, now, hash } = await page.record()
  expect(readSaved(JSON.parse(JSON.stringify({ recording, now, hash }))).ok).toBe(true)
  const again = replay(recording as unknown as Recording, now)
  expect("error" in again ? again.error : again.hash()).toBe(hash)
})

it("an invalid script is refused with the field's name, and nothing runs @medium", async () => {
  const page = await new FakePage().boot(1)
  page.send({
    type: "play",
    input: { type: "play/start", script: { goals: [{ name: "a", expect: "pods().sise() > 1" }] } },
  })
  await page.frame()
  expect(page.last("refused")?.why).toEqual({
    say: "problem",
    about: { problem: "goals[0].expect: undeclared reference to 'sise'" },
  })
  expect(scenarioRunOf(page)).toBeUndefined()
})

const withHiddenCrash = (outage.timeline ?? []).map((step, i): WrittenStep =>
  i === 0 ? { ...step, reveal: "Never" } : step,
)

it.each<readonly [who: string, start: Extract<ScenarioInput, { type: "play/start" }>]>([
  ["the script", { type: "play/start", script: { ...outage, timeline: withHiddenCrash } }],
  ["the player", { type: "play/start", script: outage, hides: true }],
])(
  "a fault that %s hides is absent from the event log and from explanations until it is revealed, and then appears at its original time @slow",
  async (_, start) => {
    const page = await new FakePage().boot(1)
    page.send({ type: "play", input: start })
    await until(page, "node(victim).ready == 'Unknown'")
    expect(scenarioRunOf(page)).toMatchObject({ params: {}, hasHiddenSteps: true })
    await drainLines(page)
    const victim = linesOf(page).find(({ say }) => say === "node/unknown")?.about["name"] as string
    const why = async (): Promise<string> => {
      page.send({ type: "why", id: 3, question: { type: "condition", key: `nodes/${victim}`, condition: "Ready" } })
      const before = page.responses.length
      for (let i = 0; i < 500 && !page.responses.slice(before).some(({ type }) => type === "explained"); i++)
        await page.frame()
      return JSON.stringify(page.last("explained")?.explanation)
    }
    expect(victim).toMatch(/^node-/)
    expect(await why()).toContain("why/hidden")
    const lineKeys = (): readonly string[] => linesOf(page).map(({ say }) => say)
    expect([await why(), ...lineKeys()].join()).not.toMatch(/fault\/|not\/machine/)
    page.send({ type: "play", input: { type: "play/reveal" } })
    await drainLines(page)
    const line = linesOf(page).find(({ say }) => say === "fault/NodeCrash")
    expect(line).toMatchObject({ about: { on: victim }, at: scenarioRunOf(page)?.steps[0]?.at })
    expect(await why()).toContain("fault/NodeCrash")
  },
)

it("the answer to a diagnosis survives a rewind, and cannot be replaced @medium", async () => {
  const script: WrittenScript = {
    timeline: [{ name: "cause", at: "0s", fault: { kind: "KubeletDown", target: { names: ["node-1"] } } }],
    goals: [{ name: "late", expect: "elapsed > duration('2s')" }],
    diagnosis: {
      began: "cause",
      choices: [true, false].map((correct) => ({ text: "A cause", correct })),
      causes: [{ evidence: [{ run: "ls", shows: "x" }] }],
      culprits: [{ type: "fault", step: "cause" }],
    },
  }
  const page = await new FakePage(1).boot(1)
  const answer = async (given: string): Promise<void> => {
    page.send({ type: "play", input: { type: "play/answer", id: "culprit", answer: given } })
    await page.frame()
  }
  page.send({ type: "play", input: { type: "play/start", script } })
  await until(page, "elapsed > duration('4s')")
  expect(scenarioRunOf(page)?.diagnosis?.culprits).toContainEqual({ type: "machine", name: "node-1" })
  expect(scenarioRunOf(page)?.diagnosed).toBeUndefined()
  const wrong = { diagnosed: false, answers: { culprit: "hosts/node-2" } }
  await answer("hosts/node-2")
  await answer("hosts/node-1")
  expect(scenarioRunOf(page)).toMatchObject(wrong)

  page.send({ type: "seek", at: scenarioRunOf(page)?.endedAt ?? seconds(0) })
  await page.frame()
  expect(scenarioRunOf(page)).toMatchObject(wrong)
  await answer("hosts/node-1")
  expect(scenarioRunOf(page)).toMatchObject(wrong)
})
