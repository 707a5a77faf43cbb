import { expect, it } from "vitest"
import type { JsonObject } from "../../base/json.ts"
import { seconds } from "../../base/time.ts"
import { replay } from "../../cluster/cluster.ts"
import { readSaved } from "../../cluster/recording/read.ts"
import type { Recording } from "../../sim/recording.ts"
import { outage } from "../../testing/play-script.ts"
import { Page } from "../fixtures/page.ts"
import type { PlayInput, PlayView } from "../../protocol/scenario.ts"
import type { Line } from "../../protocol/protocol.ts"

/** The latest scenario run that the page received. */
const playOf = ({ answers }: Page): PlayView | null | undefined =>
  answers.flatMap((answer) => (answer.type === "frame" && answer.play !== undefined ? [answer.play] : [])).at(-1)

/** The event lines that the page shows, taking resets into account. */
const linesOf = ({ answers }: Page): readonly Line[] =>
  answers.reduce<readonly Line[]>(
    (lines, answer) => (answer.type === "frame" ? [...(answer.retold ? [] : lines), ...answer.lines] : lines),
    [],
  )

/** Requests frames until no lines are left, since each frame holds only a limited number. */
async function tellAll(page: Page): Promise<void> {
  while ((await page.frame()).lines.length > 0);
}

async function until(page: Page, when: string): Promise<void> {
  page.order({ type: "until", id: 1, when, within: seconds(600) })
  for (let i = 0; i < 500 && page.last("reached") === undefined; i++) await page.frame()
}

it("a scenario run is reported as it progresses, runs until an expression is true, and replays from the recording", async () => {
  const page = await new Page().boot(1)
  page.order({ type: "play", input: { type: "play/start", script: outage } })
  await until(page, "node(victim).ready == 'Unknown'")
  expect(page.last("reached")).toEqual({ type: "reached", id: 1, holds: true })
  page.order({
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
  const play = playOf(page)
  const values = page.last("evaluated")?.values ?? []
  const victim = play?.params["victim"] as string
  expect(values).toMatchObject([
    { text: "50s" },
    { text: victim },
    { value: true },
    { error: "undeclared reference to 'vctim'" },
  ])
  expect(play).toMatchObject({
    title: "A node dies",
    status: "playing",
    cues: [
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

it("an invalid script is refused with the field's name, and nothing runs", async () => {
  const page = await new Page().boot(1)
  page.order({
    type: "play",
    input: { type: "play/start", script: { goals: [{ name: "a", expect: "pods().sise() > 1" }] } },
  })
  await page.frame()
  expect(page.last("refused")?.why).toEqual({
    say: "problem",
    about: { problem: "goals[0].expect: undeclared reference to 'sise'" },
  })
  expect(playOf(page)).toBeUndefined()
})

const [crash, ...rest] = outage["timeline"] as readonly JsonObject[]

it.each<readonly [who: string, start: Extract<PlayInput, { type: "play/start" }>]>([
  ["the script", { type: "play/start", script: { ...outage, timeline: [{ ...crash, reveal: "Never" }, ...rest] } }],
  ["the player", { type: "play/start", script: outage, hides: true }],
])(
  'a fault that %s hides appears in neither the event log nor "why" until revealed, and then at its original time',
  async (_, start) => {
    const page = await new Page().boot(1)
    page.order({ type: "play", input: start })
    await until(page, "node(victim).ready == 'Unknown'")
    expect(playOf(page)).toMatchObject({ params: {}, hides: true })
    await tellAll(page)
    const victim = linesOf(page).find(({ say }) => say === "node/unknown")?.about["name"] as string
    const why = async (): Promise<string> => {
      page.order({ type: "why", id: 3, question: { type: "condition", key: `nodes/${victim}`, condition: "Ready" } })
      const before = page.answers.length
      for (let i = 0; i < 500 && !page.answers.slice(before).some(({ type }) => type === "explained"); i++)
        await page.frame()
      return JSON.stringify(page.last("explained")?.story)
    }
    expect(victim).toMatch(/^node-/)
    expect(await why()).toContain("why/hidden")
    const told = (): readonly string[] => linesOf(page).map(({ say }) => say)
    expect([await why(), ...told()].join()).not.toMatch(/fault\/|not\/machine/)
    page.order({ type: "play", input: { type: "play/reveal" } })
    await tellAll(page)
    const line = linesOf(page).find(({ say }) => say === "fault/NodeCrash")
    expect(line).toMatchObject({ about: { on: victim }, at: playOf(page)?.cues[0]?.at })
    expect(await why()).toContain("fault/NodeCrash")
  },
)
