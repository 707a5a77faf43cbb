// @vitest-environment jsdom
import { screen } from "@testing-library/react"
import { beforeEach, expect, test, vi } from "vitest"
import { setUpComponents } from "../../../dev/page-testing/components.ts"
import { articleText as text } from "../../../messages/manual.ts"
import { clusterFrame, sendOrder } from "./demonstration-frame.ts"
import { addTryButtons } from "./try-cause.ts"

vi.mock(import("./demonstration-frame.ts"), () => ({
  clusterFrame: vi.fn(() => document.createElement("iframe")),
  sendOrder: vi.fn(),
}))
setUpComponents()

const cause = {
  title: "A wrong tag",
  nodes: 2,
  broken: { lines: ["break"] },
  fix: { lines: ["fix"] },
  goal: { name: "a" },
}
const stage = () => document.querySelector<HTMLElement>("[data-stage]")?.dataset["stage"]
const frame = () => vi.mocked(clusterFrame).mock.lastCall![1]
const orders = () => vi.mocked(sendOrder).mock.calls.map(([, order]) => order)
const settle = () => new Promise((resolve) => setTimeout(resolve))
const tryIt = () => document.querySelector<HTMLElement>("[data-cause] .run")!.click()
const press = (name: string) => screen.getByRole("button", { name }).click()

beforeEach(() => {
  vi.mocked(sendOrder).mockReset().mockResolvedValue(true)
  vi.mocked(clusterFrame).mockClear()
  document.querySelector("main")?.remove()
  const main = document.body.appendChild(document.createElement("main"))
  main.innerHTML = `<section data-cause='${JSON.stringify(cause)}'><h2 id="tag">Tag</h2></section>`
  addTryButtons()
  tryIt()
})

async function breakCluster() {
  frame().onReady()
  await settle()
}

test("the reader cannot act until the cluster is broken and its goal is open @medium", async () => {
  press(text.check)
  expect([stage(), orders(), document.querySelector("iframe")?.inert]).toEqual(["breaking", [], true])
  await breakCluster()
  expect([stage(), document.querySelector("iframe")?.inert]).toEqual(["broken", false])
  expect(orders()).toEqual([
    { type: "demonstrate", lines: ["break"] },
    { type: "goal/open", title: cause.title, goal: cause.goal },
  ])
  expect(screen.getByText(cause.title)).toBeDefined()
})

test("a second click on the button returns to the same cluster", () => {
  tryIt()
  expect(clusterFrame).toHaveBeenCalledExactlyOnceWith(2, expect.anything())
})

test("the instruction stays until the reader checks, and the verdicts then follow the cluster", async () => {
  await breakCluster()
  frame().onVerdict("checking")
  expect(stage()).toBe("broken")
  press(text.check)
  expect([stage(), orders().at(-1)]).toEqual(["checking", { type: "goal/check" }])
  frame().onVerdict("unmet")
  expect(stage()).toBe("stillBroken")
})

test("a repair is noticed without a check", async () => {
  await breakCluster()
  frame().onVerdict("passed")
  expect(stage()).toBe("repaired")
})

test.each([
  [true, "repaired"],
  [false, "notFixed"],
])("the written fix passes (%s), and ends as %s", async (passes, last) => {
  await breakCluster()
  vi.mocked(sendOrder).mockResolvedValue(passes)
  press(text.applyFix)
  frame().onVerdict("passed")
  expect(stage()).toBe("fixing")
  await settle()
  expect([stage(), ...orders().slice(2)]).toEqual([
    last,
    { type: "demonstrate", lines: ["fix"] },
    { type: "goal/await" },
  ])
})

test("a restart during the fix ignores the rest of it", async () => {
  await breakCluster()
  press(text.applyFix)
  await breakCluster()
  expect([
    stage(),
    orders()
      .map(({ type }) => type)
      .includes("goal/await"),
  ]).toEqual(["broken", false])
})

test("a goal that does not open is a failure", async () => {
  vi.mocked(sendOrder).mockResolvedValue(false)
  await breakCluster()
  expect([stage(), document.querySelector("iframe")?.inert]).toEqual(["failed", false])
})
