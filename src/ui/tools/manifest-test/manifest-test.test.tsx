// @vitest-environment jsdom
import { act, cleanup, fireEvent, render, screen, within } from "@testing-library/react"
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest"
import { piecesOf, setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import type { Gate, Track } from "../../../worker/protocol/path.ts"
import type { Finding, ListedAssumption, StartReport } from "../../../worker/protocol/start-test.ts"
import { startWorker } from "../../../worker/session/start-worker.ts"
import { world } from "../../cluster/engine/world.ts"
import { navigate } from "../../navigation/navigate.ts"
import { handOverManifest, rememberPaste } from "../../platform/search/pasted-manifest.ts"
import { createDraft, draft, DraftContext, editDraft } from "../editor/draft.ts"
import { disruptionTest } from "./disruption-store.ts"
import { marksOfFindings } from "./marks.ts"
import { TestOffer } from "./test-offer.tsx"
import { TestPage } from "./test-page.tsx"
import { TestWindow } from "./test-window.tsx"

vi.mock(import("../../../worker/session/start-worker.ts"), () => ({ startWorker: vi.fn() }))
vi.mock(import("../../navigation/navigate.ts"), async (original) => ({
  ...(await original()),
  navigate: vi.fn(async () => false),
}))
// jsdom cannot run Monaco.
vi.mock(import("../editor/use-large-editor.ts"), () => ({
  useLargeEditor: () => ({ Large: undefined, requestLoad: () => undefined }),
}))
setUpComponents()

class FakeWorker {
  readonly requests: object[] = []
  isStopped = false
  onmessage: (event: { data: object }) => void = () => undefined
  postMessage = (request: object) => this.requests.push(request)
  terminate = () => (this.isStopped = true)
}
let workers: FakeWorker[] = []

beforeEach(() => {
  vi.useFakeTimers()
  workers = []
  vi.mocked(startWorker).mockImplementation(() => workers[workers.push(new FakeWorker()) - 1] as unknown as Worker)
  disruptionTest.setState({ key: undefined, answer: undefined })
})
afterEach(() => void vi.useRealTimers())

const manifest =
  "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n  containers:\n  - name: app\n    image: nginx\n"
const trackOf = (id: string, state: Gate["state"] = "passed"): Track => ({
  id,
  subject: "request",
  label: id,
  gates: [{ name: "pods", state, sentences: [`\`${id}\` has ${state}.`] }],
})
const findingOf = (id: string, line: number | undefined, isCertain = true): Finding => ({
  line,
  isCertain,
  track: trackOf(id, "stopped"),
})
const assumptionOf = (id: string, more: Partial<ListedAssumption> = {}): ListedAssumption => ({
  id,
  text: `Assumed ${id}.`,
  symptoms: ["image"],
  line: undefined,
  ...more,
})

// With fake timers, user-event would wait for ever.
const editor = () => screen.getByRole<HTMLTextAreaElement>("textbox")
const wait = (millis: number) => act(() => vi.advanceTimersByTimeAsync(millis))
const write = (value: string, millis = 0) => (fireEvent.change(editor(), { target: { value } }), wait(millis))
const button = (name: string | RegExp) => screen.queryByRole("button", { name })
const press = (name: string | RegExp) => (fireEvent.click(screen.getByRole("button", { name })), wait(0))
const lastRequest = () => workers.at(-1)?.requests.at(-1)
const send = (data: object) => act(() => workers.at(-1)?.onmessage({ data }))
const verdict = () => textsAt("[data-testid=test-result] header > *")
const assumed = () => screen.queryAllByRole("listitem").flatMap(({ dataset }) => dataset["assumption"] ?? [])

function report(more: Partial<StartReport> = {}) {
  const lists = { findings: [], assumptions: [], observations: [], notices: [], tracks: [trackOf("web")] }
  send({ ok: true, value: { ...lists, objects: 1, isComplete: true, ...more } })
}

/** Pastes the manifest, after the worker has warmed up. */
async function open(more?: Partial<StartReport>) {
  render(<TestPage />)
  report()
  await write(manifest)
  if (more) report(more)
}

describe("the text", () => {
  function reopen() {
    cleanup()
    render(<TestPage />)
    return editor().value
  }

  test("of the page lasts for the tab, until a search hands over another @medium", async () => {
    await open()
    expect(reopen()).toBe(manifest)
    const pasted = manifest.replace("web", "api")
    rememberPaste({ clipboardData: { getData: () => pasted } as never })
    handOverManifest(pasted)
    expect(reopen()).toBe(pasted)
  })

  test("of the window is that of the sandbox's editor @medium", async () => {
    const close = vi.fn()
    editDraft(manifest, draft)
    render(<TestWindow close={close} />)
    expect(editor().value).toBe(manifest)
    await write("kind: Pod")
    expect(draft.getState().text).toBe("kind: Pod")
    await press("Close")
    expect(close).toHaveBeenCalledOnce()
  })
})

describe("when a text is tested", () => {
  test("at once after a paste, but only once the worker has warmed up", async () => {
    render(<TestPage />)
    expect(screen.getByTestId("test-result").textContent).toMatch(/^Paste your manifest/)
    await write(manifest, 9_000)
    expect([workers.length, workers[0]?.requests.length]).toEqual([1, 1])
    report()
    expect([lastRequest(), screen.getByTestId("test-result").textContent]).toEqual([
      { type: "test-start", text: manifest, choices: {} },
      "Running…",
    ])
    report()
    expect([verdict(), screen.getByTestId("test-result").ariaBusy]).toEqual([
      ["No fault found. It works here."],
      "false",
    ])
  })

  test("after a pause in typing, while the last report stays", async () => {
    await open({})
    await write(`${manifest}#`, 699)
    expect([lastRequest(), verdict()]).toMatchObject([
      { text: manifest },
      ["No fault found. It works here.", "Running…"],
    ])
    await wait(1)
    expect(lastRequest()).toMatchObject({ text: `${manifest}#` })
  })

  test("only in its last version, whose report alone is shown", async () => {
    await open()
    await write(`${manifest}#`, 700)
    await write(`${manifest}##`, 700)
    report()
    expect([workers[0]?.requests.slice(1), verdict()]).toMatchObject([
      [{ text: manifest }, { text: `${manifest}##` }],
      [],
    ])
  })

  test("in a new worker, if an earlier version takes 8 s more", async () => {
    await open()
    await write(`${manifest}#`, 8_699)
    expect(workers).toHaveLength(1)
    await wait(1)
    expect([workers[0]?.isStopped, workers[1]?.requests, screen.queryByRole("alert")]).toMatchObject([
      true,
      [{ text: `${manifest}#` }],
      null,
    ])
  })

  test("for at most a minute, also if a part of its report has come", async () => {
    await open({ isComplete: false })
    await wait(59_999)
    expect(verdict()[1]).toBe("Looking for more faults…")
    await wait(1)
    expect(screen.getByRole("alert").textContent).toMatch(/^The test was stopped after 60 seconds/)
  })

  test("again after a reload, and no longer once the page has closed", async () => {
    await open({})
    cleanup()
    expect(workers[0]?.isStopped).toBe(true)
    render(<TestPage />)
    await wait(0)
    expect(lastRequest()).toMatchObject({ text: manifest })
  })
})

describe("the findings", () => {
  const labels = () => textsAt(".path-label")

  test("are listed, and each opens its own path", async () => {
    await open({
      findings: [findingOf("web", 8), findingOf("db", undefined, false)],
      tracks: [trackOf("web"), trackOf("db")],
    })
    expect(verdict()).toEqual(["1 fault in the text"])
    expect(within(screen.getByTestId("test-findings")).getAllByRole("button").map(piecesOf)).toEqual([
      "Fault: | Line 8 | web has stopped.",
      "Possible fault: | db has stopped.",
    ])
    expect([textsAt(".path-sentence"), textsAt("[data-state=stopped]").length]).toEqual([["web has stopped."], 2])
    await press(/db has stopped/)
    expect([textsAt(".path-sentence"), textsAt("[data-testid=test-findings] [aria-pressed=true]").length]).toEqual([
      ["db has stopped."],
      1,
    ])
    expect(screen.queryByTestId("disruptions")).toBeNull()
  })

  test("keep their tracks among the five that are shown", async () => {
    const tracks = ["a", "b", "c", "d", "e", "f"].map((id) => trackOf(id))
    await open({ tracks, findings: [findingOf("g", 1), { ...findingOf("f", 2), isLater: true }] })
    expect([labels(), textsAt("[data-state=stopped]").length]).toEqual([["a", "b", "c", "f", "g"], 1])
    await press("Show all 6 paths")
    expect(labels()).toHaveLength(7)
  })

  test("underline their lines without the indentation", () => {
    const findings = [findingOf("a", 1), findingOf("b", 2, false), findingOf("c", undefined)]
    expect(marksOfFindings(findings, "  a: 1 \n")).toEqual([
      { line: 1, column: 3, endColumn: 7, severity: "error", message: "`a` has stopped." },
      { line: 2, column: 1, endColumn: 2, severity: "warning", message: "`b` has stopped." },
    ])
  })

  test("and notices lead to their line in the editor", async () => {
    await open({ notices: [{ line: 4, text: "A template." }] })
    expect([verdict(), textsAt("[data-testid=test-findings]"), button(/Show all/)]).toEqual([
      ["A part of the text cannot be run yet"],
      [],
      null,
    ])
    await press("Line 4")
    expect(editor().selectionStart).toBe(manifest.indexOf("name: web"))
  })
})

describe("the assumptions", () => {
  const assumptions = [
    ...["a", "b", "c"].map((id) => assumptionOf(id)),
    assumptionOf("secret", { control: "withdraw" }),
    assumptionOf("port", { symptoms: ["unready"], control: "port", isSuspect: true }),
  ]

  test("begin with the doubtful one, or are those that would cause the reader's symptom @medium", async () => {
    await open({ assumptions })
    expect([assumed(), textsAt(".path-sentence")]).toEqual([
      ["port", "a", "b", "c"],
      ["Check this assumption first: Assumed port."],
    ])
    await press("ImagePullBackOff")
    expect(assumed()).toEqual(["a", "b", "c", "secret"])
    expect(screen.queryByText(/^No assumption would cause that/)).toBeNull()
    await press("Pending")
    expect([assumed(), screen.queryAllByText(/^No assumption would cause that/).length]).toEqual([[], 1])
    await press("Show all assumptions (5)")
    expect([assumed().length, button(/Show all assumptions/)]).toEqual([5, null])
  })

  test("start from the symptom in the pasted output, until that is deselected", async () => {
    await open({ assumptions, observations: [{ line: 1, text: "0/1 Running", symptom: "unready" } as never] })
    expect([assumed(), textsAt("[data-testid=test-observations] code")]).toEqual([["port"], ["0/1 Running"]])
    await press("Running, not ready")
    expect(assumed()).toHaveLength(4)
  })

  test("can be withdrawn and restored", async () => {
    await open({ assumptions: assumptions.slice(3) })
    await press("Withdraw")
    expect(lastRequest()).toHaveProperty("choices", { secret: false })
    report({ assumptions, findings: [findingOf("web", 1)] })
    expect([verdict(), assumed().at(-1)]).toEqual([["With your changes to the assumptions, it stops here"], "secret"])
    await press("Restore")
    expect(lastRequest()).toHaveProperty("choices", {})
  })

  test.each([
    ["65535", { port: 65_535 }],
    ["65536", {}],
    ["0", {}],
  ])("take %s as the real port: %j", async (value, choices) => {
    await open({ assumptions })
    fireEvent.change(screen.getByRole("spinbutton", { name: "Its port" }), { target: { value } })
    await wait(0)
    expect(lastRequest()).toHaveProperty("choices", choices)
  })

  test.each([
    ["an edit", manifest.replace("nginx", "httpd"), { secret: false }],
    ["another manifest", manifest.replace("nginx", "redis").replace("web", "db"), {}],
  ])("after %s have the choices %#", async (_, text, choices) => {
    await open({ assumptions: assumptions.slice(3) })
    await press("Withdraw")
    report()
    await write(text, 700)
    expect(lastRequest()).toEqual({ type: "test-start", text, choices })
  })

  test("can all be restored after an error", async () => {
    await open({ assumptions: assumptions.slice(3) })
    await press("Withdraw")
    send({ ok: false, error: "No cluster." })
    expect(screen.getByRole("alert").textContent).toBe("No cluster.")
    await press("Restore all assumptions")
    expect(lastRequest()).toHaveProperty("choices", {})
  })
})

describe("the disruptions", () => {
  const figures = { requests: 200, failed: 0, worstAvailability: 100, worstService: "web" }
  const drain = { name: "drain", title: "Drain", losses: [], problems: [], ...figures }
  async function run(disruption: object) {
    await open({ assumptions: [assumptionOf("a")] })
    await press("Run the disruptions")
    const about = { services: ["web", "db"], watched: [], entrances: ["web"], seeds: 3, limits: [] }
    const value = { ...about, assumptions: ["Assumed a.", "Assumed b."], disruptions: [{ ...drain, ...disruption }] }
    send({ type: "result", result: { ok: true, value } })
  }

  test.each([
    { findings: [{ line: 1, isCertain: true, track: trackOf("web") }] },
    { tracks: [{ ...trackOf("web"), subject: "pod" as const }] },
  ])("are not offered for %j", async (more) => {
    await open(more)
    expect(screen.queryByTestId("disruptions")).toBeNull()
  })

  test("run in a worker of their own, with progress, until they are cancelled", async () => {
    await open({})
    await press("Run the disruptions")
    expect(workers[1]?.requests).toEqual([{ type: "test-manifest", seeds: 3, manifest, choices: {} }])
    expect(textsAt("[data-testid=disruptions] output")).toEqual(["Starting a cluster and running the first trial…"])
    send({ type: "progress", done: 1, total: 12 })
    expect(textsAt("[data-testid=disruptions] output")).toEqual(["Running: 1 of 12 trials finished"])
    await press("Cancel")
    expect([workers[1]?.isStopped, button("Run the disruptions") !== null]).toEqual([true, true])
  })

  test("say what was tested, and only the assumptions that are not listed yet", async () => {
    await run({})
    expect(textsAt("[data-testid=disruptions] :is(output, li)")).toEqual([
      "Tested web, db on 3 clusters with different random timing.  Users enter through web.",
      "Assumed b.",
    ])
    expect([workers[1]?.isStopped, button("Run the disruptions"), screen.queryByRole("checkbox")]).toEqual([
      true,
      null,
      null,
    ])
  })

  test.each([
    [{}, "100% available | None of 200 requests failed.", true],
    [{ lostData: true }, "100% available · Data lost | None of 200 requests failed.", false],
    [{ failed: 1, worstAvailability: 99.5 }, "99.5% available at worst (web) | 1 of 200 requests failed.", false],
    [{ stuck: true, problems: ["A budget blocks it."] }, "Stuck | A budget blocks it.", false],
    [{ untested: true }, "Not tested", false],
  ])("with %j read '%s'", async (disruption, text, isGreen) => {
    await run(disruption)
    const section = screen.getByTestId("disruption-drain")
    expect([piecesOf(section), textsAt(".text-ready", section).length > 0]).toEqual([`Drain | ${text}`, isGreen])
  })

  test("open a failure in the sandbox, and do not outlast the text that they tested", async () => {
    await run({ losses: [{ service: "web", failed: 4, cause: "No preStop.", advice: "", moment: { at: 5 } }] })
    expect(screen.getByText("web: 4 failed.")).toBeDefined()
    await press("Show first failure")
    expect(JSON.stringify(vi.mocked(navigate).mock.lastCall)).toContain(JSON.stringify('{"at":5}'))
    await write(`${manifest}#`, 700)
    workers.reverse()
    report()
    expect([screen.queryByTestId("disruption-drain"), button("Run the disruptions") !== null]).toEqual([null, true])
  })
})

test.each([
  ["Copy", true, manifest, "Copied"],
  ["Copy without the cluster's fields", true, "portable", "Copied"],
  ["Copy", false, manifest, "The browser did not allow copying"],
])("'%s' copies its text (allowed: %s)", async (name, isAllowed, text, outcome) => {
  const writeText = vi.fn(() => (isAllowed ? Promise.resolve() : Promise.reject(new Error("Denied"))))
  Object.assign(navigator, { clipboard: { writeText } })
  await open({ portableCopy: "portable" })
  await press(name)
  expect([writeText.mock.calls, button(outcome) !== null]).toEqual([[[text]], true])
})

test.each([
  ["a missing object", manifest, 'namespaces "shop" not found', "default ready", [true, true]],
  ["an exported text", `${manifest}  resourceVersion: "1"`, "", "default ready", [true, true]],
  ["a Pod that does not start", manifest, "", "default starting", [false, true]],
  ["a system Pod that does not start", manifest, "", "kube-system starting", [false, false]],
  ["a Pod on a node that was lost earlier", manifest, "", "default unknown", [false, false]],
  ["a Pod that is replaced after a crash", manifest, "", "default starting host/crash", [false, false]],
  ["an ordinary error", manifest, "unknown field", "default completed", [false, false]],
])("the editor offers the test for %s: at once, and after 5 s", async (_, text, stderr, pod, offers) => {
  const [namespace, look, say] = pod.split(" ")
  const actions = [{ about: { line: "kubectl apply -f -" } }, ...(say ? [{ say, about: {} }] : [])]
  const marks = actions.map((action) => ({ ...action, tone: "learner", at: 0 }))
  world.setState({ pods: new Map([["a", { namespace, look }]]), marks } as never)
  const store = createDraft(text)
  store.setState({
    applied: {
      text,
      isListed: false,
      finished: { line: "kubectl apply -f -", stdout: "", stderr, documents: [], exit: 0 },
    },
  })
  render(
    <DraftContext value={store}>
      <TestOffer />
    </DraftContext>,
  )
  const isOfferedAfter = async (millis: number) => (await wait(millis), button("Test my manifest") !== null)
  expect([await isOfferedAfter(4_999), await isOfferedAfter(1)]).toEqual(offers)
  act(() => store.setState({ text: "" }))
  expect(button("Test my manifest")).toBeNull()
})
