// @vitest-environment jsdom
// What the diagram draws without a new layout: counts and timers, requests, their losses, and a lesson's panels.
import { act, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import type { ComponentProps } from "react"
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { piecesOf, setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import type { Panel, PanelContent } from "../../../teaching/lessons/panels/contract.ts"
import type { Gate, Track } from "../../../worker/protocol/path.ts"
import type { Journey, Loss } from "../../../worker/protocol/visits.ts"
import { connect } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { chooseRequest, requestChoice } from "../../tools/actions/request-path.ts"
import { RequestsView } from "../request-path/requests-view.tsx"
import { SpanView } from "./canvas/span.tsx"
import { usersOf } from "./fixtures/facts.ts"
import type { Span } from "./layout/content.ts"
import type { Layout } from "./layout/layout.ts"
import { probePitch } from "./layout/typeset.ts"
import { Panels } from "./panels/panels.tsx"
import { TriedTracks } from "./panels/tried-tracks.tsx"
import { Dots } from "./visits/dots.ts"
import { LossMarks } from "./visits/loss-marks.tsx"

setUpComponents()
const engine = new FakeEngine()
connect(engine.handle)
beforeEach(() => world.setState(world.getInitialState()))

const attributes = (selector: string, name: string) =>
  [...document.querySelectorAll(selector)].map((element) => element.getAttribute(name))

describe("a span", () => {
  const show = (span: Span) => render(<SpanView span={span} />).container.textContent.trim()
  const setHeartbeat = (age: number) =>
    world.setState({
      now: seconds(1_000 + age),
      nodes: new Map([["a", { status: "ready", lastHeartbeatAt: seconds(1_000), graceMicros: seconds(50) } as never]]),
    })

  test.each([
    [10.5, "SIGKILL in 20 s", "50 100"],
    [31, "SIGKILL in 0 s", "0 100"],
  ])("counts down a grace period: at %d s, '%s'", (now, text, ring) => {
    world.setState({ now: seconds(now) })
    expect(show({ type: "countdown", until: seconds(30), graceSeconds: 40, wording: "kill", width: 99 })).toBe(text)
    expect(attributes("[pathLength]", "stroke-dasharray")).toEqual([ring])
  })

  test("fills the steps that are done, and half of the current one", () => {
    show({ type: "steps", step: 2, steps: 3 })
    const [whole] = attributes("rect", "width").map(Number)
    expect(attributes("rect + rect", "width").map((width) => Number(width) / whole!)).toEqual([1, 0.5, 0])
  })

  test.each([
    [12.9, "12 of 50 s", "76 100"],
    [50, "50 of 50 s", "0 100"],
    [130, "2 min", "0 100"],
  ])("after %d s without a heartbeat reads '%s'", (age, text, ring) => {
    setHeartbeat(age)
    expect(show({ type: "silence", node: "a", width: 99 })).toBe(text)
    show({ type: "ring", node: "a", size: 20 })
    expect(attributes("[pathLength]", "stroke-dasharray")).toEqual([ring])
  })

  test.each([
    [0, "most", "0 lost", false],
    [9_999, "some", "9999 lost", true],
    [10_999, "earlier", "10k lost", false],
  ] as const)("counts %i requests, of which %s are lost, as '%s'", (count, lost, text, isRed) => {
    const visits = { sources: [usersOf([], { lost })], entrances: [] }
    world.setState({ diagram: { visits, tallies: { users: { served: 1, lost: count } } } })
    expect(show({ type: "tally", source: "users", outcome: "lost", width: 9, size: 13 })).toBe(text)
    expect(screen.getByTestId("lost-users").classList.contains("text-problem")).toBe(isRed)
  })

  test.each([false, true])("pulses when its probe runs, and at once if it fails: %s", (isFailing) => {
    const setRuns = (runs: number) => act(() => world.setState({ diagram: { probeRuns: { p: runs } } }))
    setRuns(1)
    show({ type: "probe", id: "p", results: [isFailing ? "failed" : "passed", "open"], isFailing })
    expect(textsAt("[data-no-export]").length > 0).toBe(isFailing)
    setRuns(2)
    expect(attributes("[data-no-export]", "style")).toEqual(["left: 0px;"])
    expect(attributes("path", "transform")).toEqual([0.5, 1.5].map((place) => `translate(${place * probePitch} 6)`))
    expect(screen.getByTestId("probe").classList).toContain(isFailing ? "text-problem" : "text-ready")
  })

  test("fills a ready slot, and puts surplus Pods behind a line", () => {
    const slots = (["ready", "starting", "failed"] as const).map((state) => ({ state, colour: "blue" }))
    show({ type: "slots", slots, wanted: 2, pitch: 20, height: 16 })
    expect(attributes("rect", "fill")).toEqual(["blue", "transparent", "transparent"])
    expect(attributes("rect", "stroke")).toEqual(["blue", "blue", "var(--problem)"])
    expect(attributes("rect", "stroke-dasharray")).toEqual([null, "3 2", null])
    const [first, second, surplus] = attributes("rect", "x").map(Number)
    expect([first, second, surplus! > 41, attributes("svg > path", "d")]).toEqual([0.75, 20.75, true, ["M41 -2v20"]])
    expect([textsAt("[data-state=starting] circle").length, textsAt("[data-state=failed] path").length]).toEqual([1, 1])
  })
})

/** The users are above a row of Pods, whose centres are at these places. */
function layoutOf(pods: Readonly<Record<string, number>>): Layout {
  const boxes = [
    { id: "users", rect: { x: 100, y: 0, width: 100, height: 20 }, lines: [{}] },
    ...Object.entries(pods).map(([name, x]) => ({
      id: `pods/${name}`,
      rect: { x: x - 10, y: 176, width: 20, height: 20 },
      lines: [{}],
      colour: "blue",
    })),
  ]
  const wires = Object.entries(pods).map(([name, x]) => ({
    from: "users",
    to: `pods/${name}`,
    purpose: "flow",
    points: [20, 176].map((y) => ({ x, y })),
  }))
  const routing = { terrain: { width: 600, height: 200, obstacles: boxes.map(({ rect }) => rect), frames: [] } }
  return {
    boxes,
    wires,
    routing,
    folded: new Map(),
    width: 600,
    rects: new Map(boxes.map(({ id, rect }) => [id, rect])),
  } as unknown as Layout
}

describe("a request's dot", () => {
  interface Played extends EventTarget {
    keyframes: Keyframe[]
    timing: EffectTiming
  }
  const layout = layoutOf({ a: 150, b: 300 })
  const journey = (outcome: Journey["outcome"], pod = "a", id = 1): Journey => ({
    id,
    outcome,
    source: "users",
    stops: [`pods/${pod}`],
    sentAt: seconds(0),
  })
  function open() {
    const played: Played[] = []
    Element.prototype.animate = (keyframes, timing) => {
      played.push(Object.assign(new EventTarget(), { keyframes, timing, cancel: () => undefined }) as Played)
      return played.at(-1) as unknown as Animation
    }
    const layer = document.createElement("div")
    return {
      dots: new Dots(layer),
      finish: () => played.at(-1)?.dispatchEvent(new Event("finish")),
      moves: () => played.at(-1)?.keyframes.flatMap(({ transform }) => transform ?? []),
      shown: () =>
        [...layer.querySelectorAll<HTMLElement>("[data-source]")].map(
          ({ dataset }) => `${dataset["end"]} ${dataset["outcome"]}`,
        ),
    }
  }

  test("travels to its Pod and sinks into it", () => {
    const { dots, moves, shown } = open()
    dots.show(journey("served"), layout, 40)
    expect([shown(), [...new Set(moves())]]).toEqual([
      ["pods/a served"],
      ["translate(150.0px, 20.0px)", "translate(150.0px, 176.0px)", "translate(150.0px, 182.0px) scale(0.3)"],
    ])
  })

  test("waits beside the others until it is lost", () => {
    const { dots, finish, moves, shown } = open()
    dots.show(journey("waiting"), layout, 0)
    finish()
    finish()
    expect([shown(), moves()?.at(-1)]).toEqual([["pods/a waiting"], "translate(170.0px, 170.0px)"])
    dots.show(journey("lost", "b"), layout, 0)
    expect([shown(), moves()]).toEqual([
      ["pods/a lost"],
      ["translate(170.0px, 170.0px)", "translate(180.0px, 144.0px) scale(1)"],
    ])
  })

  test("finishes its way before it shows that it is lost, and starts again for another backend", () => {
    const { dots, shown } = open()
    dots.show(journey("waiting"), layout, 0)
    dots.show(journey("lost"), layout, 0)
    expect(shown()).toEqual(["pods/a undefined"])
    dots.show(journey("served", "b"), layout, 0)
    expect(shown()).toEqual(["pods/b served"])
  })

  test("goes with its Pod's card, and does not set out again with its outcome", () => {
    const { dots, finish, shown } = open()
    dots.show(journey("waiting"), layout, 0)
    dots.show(journey("waiting", "b", 2), layout, 0)
    dots.reroute(layoutOf({ b: 300 }))
    for (const outcome of ["waiting", "lost"] as const) dots.show(journey(outcome), layout, 0)
    expect(shown()).toEqual(["pods/b undefined"])
    finish()
    dots.show(journey("served", "b", 2), layout, 0)
    expect(shown()).toEqual(["pods/b served"])
  })

  test("is one of at most 90", () => {
    const { dots, shown } = open()
    for (let id = 0; id < 99; id++) dots.show(journey("served", "a", id), layout, 0)
    expect(shown()).toHaveLength(90)
    dots.clear()
    expect(shown()).toEqual([])
  })
})

describe("the marks of lost requests", () => {
  function show(pods: Record<string, number>, more: Partial<Loss> = {}) {
    const losses = Object.keys(pods).map((name): Loss => ({
      source: "users",
      stops: [`pods/${name}`],
      failure: "silence",
      ...more,
    }))
    world.setState({ diagram: { losses } })
    render(<LossMarks layout={layoutOf(pods)} />)
    return screen.getAllByTestId("loss").map((mark) => [mark.dataset["end"], ...textsAt("text", mark)].join(" "))
  }

  test.each<[Partial<Loss>, string]>([
    [{}, "pods/a no answer"],
    [{ failure: "error", status: 503 }, "pods/a HTTP 503"],
    [{ failure: "unresolved", name: "db" }, "pods/a cannot resolve db"],
    [{ failure: "noEndpoint" }, "pods/a refused"],
    [{ failure: "noEndpoint", stops: ["services/hidden"] }, "users no ready Pod to send to"],
  ])("say of %j: %s", (loss, text) => expect(show({ a: 150 }, loss)).toEqual([text]))

  test.each([
    [{ a: 150, b: 173 }, ["pods/b no answer"]],
    [{ a: 150, b: 269 }, ["pods/b no answer", "pods/a"]],
    [{ a: 150, b: 270 }, ["pods/b no answer", "pods/a no answer"]],
    [{ a: 100, b: 250, c: 400 }, ["pods/c no answer", "pods/b no answer", "pods/a"]],
  ])("at %j share crosses and words, the newest first", (pods, marks) => expect(show(pods)).toEqual(marks))

  test("stand in front of the card, with their words inside the view and on no card", () => {
    show({ a: 580 })
    expect([attributes("circle", "cx"), attributes("circle", "cy"), attributes("rect", "y")]).toEqual([
      ["580"],
      ["172"],
      ["147"],
    ])
    expect(Number(attributes("rect", "x")[0]) + Number(attributes("rect", "width")[0])).toBeCloseTo(571)
  })
})

const trackOf = (id: string, state: Gate["state"]): Track => ({
  id,
  subject: "api",
  label: id,
  gates: [{ name: "authorization", state, sentences: [`${id} has ${state}.`] }],
})

test("the tracks of tried commands explain a gate only while it is chosen", async () => {
  render(<TriedTracks tracks={[trackOf("get", "passed"), trackOf("delete", "stopped")]} />)
  const explained = () => textsAt("[aria-live], [data-marked] .path-label, [aria-pressed=true] .path-spoken")
  expect(explained()).toEqual([""])
  await userEvent.click(screen.getByRole("button", { name: "Authorization: passed" }))
  expect(explained()).toEqual(["get", "Authorization: passed", "get has passed."])
  await userEvent.click(screen.getByRole("button", { name: "Authorization: passed" }))
  expect(explained()).toEqual([""])
})

describe("a lesson's panel", () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  const answer = (content: PanelContent) =>
    act(async () => {
      engine.answer = ({ type }) => (type === "panels" ? { type, contents: [content] } : undefined)
      world.setState({ branch: world.getState().branch + 1 })
      await vi.advanceTimersByTimeAsync(3_000)
    })
  async function open(
    panel: Panel | undefined,
    content: PanelContent,
    request: ComponentProps<typeof Panels>["request"] = "none",
  ) {
    await answer(content)
    const { container } = render(<Panels panels={panel ? [panel] : []} request={request} isAlone={false} />)
    await answer(content)
    return () => piecesOf(container)
  }
  const table = (...rows: (string | boolean)[][]): PanelContent => ({ type: "table", rows, omitted: 0 })
  const path = (id: string, state: Gate["state"]): PanelContent => ({
    type: "path",
    path: { tracks: [trackOf(id, state)] },
  })

  test.each<[Partial<Panel>, PanelContent, string]>([
    [
      { columns: ["Verb", "May"] },
      table(["get", true], ["delete", false]),
      "Access | Verb | May | get | yes | delete | no",
    ],
    [{}, { type: "text", rows: [["a"]], omitted: 1 }, "Access | and 1 more | a"],
    [{}, { type: "tracks", tracks: [], rows: [["get", true]] }, "Access | get | yes"],
    [{}, table(), "Access | Nothing yet"],
    [{ empty: "No Roles" }, table(), "Access | No Roles"],
    [{}, { type: "error", message: "Forbidden" }, "Access | Forbidden"],
    [{ path: "latest" }, { type: "hidden" }, ""],
  ])("%j with %j reads '%s'", async (panel, content, text) => {
    expect((await open({ title: "Access", ...panel }, content))()).toBe(text)
  })

  test("lights up only a row that has changed", async () => {
    await open({ title: "Access" }, table(["get"], ["list"]))
    expect(textsAt(".changed-row")).toEqual([])
    await answer(table(["get"], ["watch"]))
    expect(textsAt(".changed-row")).toEqual(["watch"])
  })

  test("for refused requests appears with a refusal, and stays for its repair only", async () => {
    await open(undefined, path("get", "passed"), "refused")
    const shown = [textsAt("h3")]
    for (const content of [path("get", "stopped"), path("get", "passed"), path("list", "passed")]) {
      await answer(content)
      shown.push(textsAt("h3"))
    }
    expect(shown).toEqual([[], ["Request"], ["Request"], []])
  })

  test("is read again only when something has happened", async () => {
    await open({ title: "Access" }, table())
    const readsAfter = async (change: Partial<ReturnType<typeof world.getState>>) => {
      engine.requests.length = 0
      world.setState(change)
      await act(() => vi.advanceTimersByTimeAsync(3_000))
      return engine.requests.length
    }
    expect(await readsAfter({ playing: true, now: seconds(0.25) })).toBe(0)
    expect(await readsAfter({ now: seconds(0.3) })).toBe(1)
    expect(await readsAfter({ now: seconds(0.7) })).toBe(0)
    expect(await readsAfter({ skipping: true, lines: [] })).toBe(0)
    expect(await readsAfter({ skipping: false })).toBe(1)
  })
})

describe("the Requests view", () => {
  const request = { id: "1", at: 1, title: "GET /", client: "curl", outcome: "failed", result: "refused", hops: [] }
  const setLatest = (latest: object) =>
    act(async () => world.setState({ requests: { type: "available", version: 1, latest } as never }))
  async function open(choice: object) {
    const gates = { tracks: [trackOf("get", "stopped")] }
    engine.answer = ({ type }) => (type === "requests" ? { type, path: request, gates } : undefined)
    await setLatest(request)
    chooseRequest(choice)
    await act(async () => void render(<RequestsView />))
  }

  test("shows the gates of a lost request, and keeps to that one", async () => {
    await open({ lostAt: "web" })
    expect([textsAt(".path-sentence"), textsAt("[data-testid=toggle-hops]")]).toEqual([["get has stopped."], []])
    expect(requestChoice.getState().choice).toEqual({ id: "1", at: 1 })
  })

  test.each([
    ["GET /", {}],
    ["GET /other", { id: "1", at: 1 }],
  ])("follows a failed request only if the same is sent again: %s", async (title, choice) => {
    await open({ id: "1", at: 1 })
    await setLatest({ title, at: 2 })
    expect(requestChoice.getState().choice).toEqual(choice)
  })
})
