// @vitest-environment jsdom
import { act, render, renderHook, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { describe, expect, test, vi } from "vitest"
import { piecesOf, setElementSize, setUpComponents } from "../../../dev/page-testing/components.ts"
import { historyWith, requestCount } from "../../../dev/testing/stored-history.ts"
import { startWorker } from "../../../worker/session/start-worker.ts"
import { ScenarioBuilder } from "./builder.tsx"
import { startCheck } from "./check-store.ts"
import { emptyDraft, newDraft } from "./draft-store.ts"
import { leaveToBuilder } from "./figure/use-found-result.ts"
import { useModel } from "./model.ts"
import { ShareTab } from "./share-tab.tsx"
import { currentSpec } from "./spec.ts"
import { Timeline } from "./timeline.tsx"

vi.hoisted(() => vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: false })))
vi.mock(import("../../../worker/session/start-worker.ts"), () => ({ startWorker: vi.fn() }))
vi.mock(import("../../cluster/engine/ask-experiment.ts"), () => ({ askExperiment: () => new Promise<never>(() => {}) }))
vi.mock(import("../../learning/share/figure-share.tsx"), () => ({ FigureShare: () => <p>The link</p> }))
setUpComponents()

const service = (name: string) => `apiVersion: v1\nkind: Service\nmetadata: {name: ${name}}\n`
const manifests = { "a.yaml": service("a"), "b.yaml": service("b"), "bad.yaml": "kind: Service\nkind: Pod\n" }
const startOf = (file: string) => `timeline: [{name: start, at: 0s, do: {apply: ${file}}}]`
const write = (...fields: string[]) =>
  newDraft({ ...emptyDraft, scenario: emptyDraft.scenario + fields.map((field) => `  ${field}\n`).join(""), manifests })
const currentModel = async () => (await act(async () => renderHook(useModel))).result.current

describe("the Cluster tab", () => {
  function open(...fields: string[]) {
    write(...fields)
    return act(async () => render(<ScenarioBuilder />))
  }
  const cards = () => screen.getAllByRole("button", { name: /^Edit / }).map((name) => piecesOf(name.parentElement!))

  test.each([
    [[], false],
    [["manifests: [a.yaml]"], true],
    [[startOf("a.yaml")], true],
    [["manifests: [a.yaml, bad.yaml]"], false],
    [["manifests: [a.yaml]", startOf("bad.yaml")], false],
  ])("with %j is done: %s", async (fields, isDone) => {
    await open(...fields)
    expect(document.querySelector("[aria-current=step]")?.textContent.endsWith(", done")).toBe(isDone)
  })

  test("lists each manifest's objects or its error, and removes only those of the setup @medium", async () => {
    await open("manifests: [a.yaml, bad.yaml]", startOf("b.yaml"))
    expect(cards()).toEqual([
      "a.yaml | Service a",
      "bad.yaml | bad.yaml has an error in line 2: Map keys must be unique",
      "b.yaml | Service b | Applied when the run starts",
    ])
    expect(screen.queryByRole("button", { name: "Remove b.yaml" })).toBeNull()
    await userEvent.click(screen.getByRole("button", { name: "Remove bad.yaml" }))
    expect(currentSpec()["manifests"]).toEqual(["a.yaml"])
  })
})

test.each([
  [false, false, "The link"],
  [false, true, undefined],
  [true, false, "Comparing the runs to find what the setting changes…"],
])("a figure whose results the builder chooses (%s, pending: %s) shares '%s'", async (isAutomatic, isPending, text) => {
  write("experiment: {settings: {size: {label: Size, values: [1, 2]}}}")
  if (isAutomatic) leaveToBuilder({ readouts: true, duration: true })
  const model = { ...(await currentModel()), isPending, valid: {} as never }
  await act(async () => render(<ShareTab model={model} />))
  expect(screen.queryByText(/^The link|^Comparing/)?.textContent).toBe(text)
})

test("the timeline draws the requests of a check from the start of its run", async () => {
  const worker = { postMessage: vi.fn(), terminate: vi.fn(), onmessage: vi.fn() }
  vi.mocked(startWorker).mockReturnValue(worker as never)
  setElementSize(600, 100)
  write()
  const model = await currentModel()
  startCheck(model)
  const counts = [requestCount(40, 50, 10, 0), requestCount(50, 60, 0, 10)]
  const history = historyWith({ traffic: [{ name: "users", succeeded: 10, failed: 10, errors: {}, counts }] })
  worker.onmessage({ data: { type: "run", run: { seconds: 60, isSolved: false, goals: [], history } } })
  render(<Timeline model={model} />)
  const lane = screen.getByTestId("checked-requests")
  expect(lane.querySelector("title")?.textContent).toBe("10 of 20 requests failed")
  const leftOf = (outcome: string) =>
    Number.parseFloat(lane.querySelector(`[data-outcome=${outcome}]`)!.getAttribute("d")!.slice(1))
  // Five minutes take 600 pixels, so the failures begin in the bar around pixel 20.
  expect([leftOf("succeeded"), Math.round(leftOf("failed") / 10) * 10]).toEqual([0, 20])
})
