import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import { nextCaptions, noCaptions, type Captions } from "./captions.ts"
import { displayOf } from "./direction.ts"

let id = 0
const line = (say: string, more: Partial<EventLogLine> = {}): EventLogLine => ({
  id: ++id,
  at: seconds(1),
  event: 0,
  say,
  about: {},
  subject: "",
  tone: "normal",
  interesting: true,
  ...more,
})

/** What is shown every 100 ms while `frames` come, one each, and then nothing new for five seconds. */
function shownDuring(frames: readonly (readonly EventLogLine[])[], following: boolean): readonly string[] {
  let captions: Captions = noCaptions
  const lines: EventLogLine[] = []
  const shown: string[] = []
  for (let i = 0; i < frames.length + 50; i++) {
    lines.push(...(frames[i] ?? []))
    captions = nextCaptions(captions, lines, following, 10_000 + i * 100)
    shown.push(captions.shown?.say ?? "")
  }
  return shown
}

const turns = (shown: readonly string[]): readonly string[] => shown.filter((say, i) => say !== shown[i - 1])

test("shows the steps of a followed action in turn, each long enough to be read", () => {
  const frames = [
    [line("terminal/line", { tone: "learner" })],
    [line("replicaset/scaled", { interesting: false }), line("replicaset/too-few")],
    [line("pod/scheduled")],
  ]
  const shown = shownDuring(frames, true)
  expect(turns(shown)).toEqual(["terminal/line", "replicaset/scaled", "replicaset/too-few", "pod/scheduled"])
  expect(shown.filter((say) => say === "replicaset/scaled")).toHaveLength(13)
})

test("shows a line about several Pods once, and minor steps only while following", () => {
  const pods = [
    line("pod/scheduled", { about: { name: "a" } }),
    line("pod/scheduled", { about: { name: "b" } }),
    line("pod/gone", { interesting: false }),
  ]
  expect(turns(shownDuring([pods], true))).toEqual(["pod/scheduled", "pod/gone"])
  expect(turns(shownDuring([pods], false))).toEqual(["pod/scheduled"])
})

test("shows the learner's own action at once", () => {
  const shown = shownDuring([[line("a"), line("b"), line("c")], [line("host/crash", { tone: "learner" })]], true)
  expect(shown.slice(0, 2)).toEqual(["a", "host/crash"])
  expect(turns(shown)).toEqual(["a", "host/crash"])
})

test("shows lines about system Pods only while following", () => {
  const frames = [
    [line("node/unknown", { subject: "nodes/node-2" })],
    [line("event/warning", { subject: "pods/kube-system/kube-proxy-a" })],
  ]
  expect(turns(shownDuring(frames, false))).toEqual(["node/unknown"])
  expect(turns(shownDuring(frames, true))).toEqual(["node/unknown", "event/warning"])
})

test("an Event does not replace its component's caption", () => {
  const frames = [[line("node/unknown")], [line("event/warning")]]
  expect(turns(shownDuring(frames, false))).toEqual(["node/unknown"])
})

test("a passed goal does not replace the caption", () => {
  expect(turns(shownDuring([[line("replicaset/too-few")], [line("play/goal-passed")]], false))).toEqual([
    "replicaset/too-few",
  ])
})

test.each([
  ["pods/default/web-a", true],
  ["pods/tools/monitor", false],
  ["deployments/default/web", false],
  ["replicasets/default/web-1", false],
  ["services/default/web", false],
  ["services/default/api", true],
])("whether %s has a caption in a picture of nodes: %s", (subject, isShown) => {
  const display = displayOf({ show: ["nodes"], exclude: ["tools"], include: ["services/default/api"] })
  const lines = [line("event/warning", { subject })]
  for (const before of [noCaptions, nextCaptions(noCaptions, lines, false, 0)])
    expect(nextCaptions(before, lines, false, 0, display).shown !== undefined).toBe(isShown)
})

test.each([
  ["deployments/default/web", false],
  ["pods/default/web-5d7f8c9b4f-x2k4q", false],
  ["pods/default/web-0", false],
  ["pods/default/web-green-5d7f8c9b4f-x2k4q", true],
  ["pods/staging/web-0", true],
])("whether %s has a caption while default/web is excluded: %s", (subject, isShown) => {
  const display = displayOf({ exclude: ["default/web"] })
  const { shown } = nextCaptions(noCaptions, [line("event/warning", { subject })], false, 0, display)
  expect(shown !== undefined).toBe(isShown)
})

test("a change stays in view above what follows it, and a command that only reads does not replace it", () => {
  const typed = (command: string) => line("terminal/line", { tone: "learner", about: { line: command } })
  const lines = [typed("kubectl delete pod web"), typed("curl shop.example"), line("pod/ready")]
  const soon = nextCaptions(noCaptions, lines, false, 0)
  expect([soon.action?.line, soon.shown]).toEqual([lines[0], lines[2]])
  expect(nextCaptions(soon, lines, false, 30_000).action).toBeUndefined()
})

test("after a rewind, an action of long ago does not stand above the latest event", () => {
  const lines = [line("host/crash", { tone: "learner" }), line("pod/ready", { at: seconds(900) })]
  expect(nextCaptions(noCaptions, lines, false, 0).action).toBeUndefined()
})
