// @vitest-environment jsdom
// The diagram as a whole: what it asks the engine for, and which view, panels, strip and caption it shows.
import { act, fireEvent, render, renderHook, screen } from "@testing-library/react"
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { piecesOf, setElementSize, setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import { historyWith, laneWith, requestCount, span } from "../../../dev/testing/stored-history.ts"
import type { DiagramView } from "../../../teaching/lessons/contract.ts"
import type { DiagramData } from "../../../worker/protocol/diagram.ts"
import type { ClusterHistory } from "../../../worker/protocol/history.ts"
import type { NetworkFacts, Reach } from "../../../worker/protocol/network.ts"
import { sandboxPolicy } from "../../../worker/protocol/policy.ts"
import type { Frame } from "../../../worker/protocol/protocol.ts"
import type { Direction } from "../../../world/scenarios/direction.ts"
import { connect, requestDiagram } from "../../cluster/engine/connection.ts"
import { world, type World } from "../../cluster/engine/world.ts"
import { emptyFrameAt } from "../../cluster/fixtures/empty-views.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { navigation } from "../../navigation/navigate.ts"
import { chooseRequest, requestChoice, showRequestList, showRequestPath } from "../../tools/actions/request-path.ts"
import { diagramView } from "../../view-state/diagram-view.ts"
import { arrangePanes, settings, showSheet } from "../../view-state/settings.ts"
import { RequestsView } from "../request-path/requests-view.tsx"
import { edgesOf, WireView } from "./canvas/wire-edge.tsx"
import { Caption, CaptionStrip } from "./caption.tsx"
import { trackCaptions } from "./captions.ts"
import { useClusterFacts } from "./cluster/use-facts.ts"
import { Diagram } from "./diagram.tsx"
import { currentDisplay, setDirection } from "./direction.ts"
import { factsOf, graphOf, hostOf, podOf, serviceOf, usersOf } from "./fixtures/facts.ts"
import type { Wire } from "./layout/wire.ts"
import { systemOfGraph } from "./map/facts.ts"
import { Readout, readoutText, type Reading } from "./metrics/readout.tsx"
import { TargetsTab } from "./metrics/targets-tab.tsx"
import { usePanelSource } from "./panels/shown.ts"
import { Dots } from "./visits/dots.ts"
import { noVisits } from "./visits/flow-links.ts"

vi.hoisted(() => vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: false })))
vi.mock(import("../../cluster/engine/connection.ts"), async (original) => ({
  ...(await original()),
  requestDiagram: vi.fn(),
}))
setUpComponents()
const engine = new FakeEngine()
connect(engine.handle)

const pathOf = (label: string) => ({
  tracks: [{ id: label, subject: "request", label, gates: [{ name: "pods", state: "stopped", sentences: [label] }] }],
})
engine.answer = (request) => {
  if (request.type === "path") return { type: "path", path: pathOf(request.key) }
  if (request.type !== "panels") return undefined
  const contents = request.panels.map(({ title, onlyStopped }) => ({
    type: "path",
    path: pathOf(title || (onlyStopped ? "refused request" : "any request")),
  }))
  return { type: "panels", contents }
}

const graph = graphOf([podOf("web-1"), serviceOf("web")])
const { nodes } = factsOf(graph)
const hosts = new Map(
  [
    hostOf("cp-1", { role: "control-plane" }),
    hostOf("node-1"),
    hostOf("node-2"),
    hostOf("laptop", { role: "laptop" as never }),
  ].map((host) => [host.name, host]),
)
const blindPolicy = { ...sandboxPolicy, can: { ...sandboxPolicy.can, seeGates: false } }

beforeEach(() => {
  setElementSize(900, 600)
  world.setState({ ...world.getInitialState(), booted: { epochMicros: 0 } as never, hosts, nodes })
  diagramView.setState(diagramView.getInitialState())
  requestChoice.setState(requestChoice.getInitialState())
  settings.setState({ selection: undefined, hiddenNamespaces: [] })
  navigation.setState({ screen: { type: "scenario", status: "open", cluster: "c" } })
  arrangePanes("sandbox")
  setDirection("user", undefined)
})

/** Waits for the parts that load on demand, some of which load others. */
async function settle() {
  for (let depth = 0; depth < 4; depth++) await act(() => vi.dynamicImportSettled())
}
async function open(view: DiagramView, diagram: DiagramData = {}, direction: Direction = {}, hasToolbar = false) {
  diagramView.setState({ view, isChosen: true })
  world.setState({ diagram: { ...(diagram.graph && { map: systemOfGraph(diagram.graph) }), ...diagram } })
  setDirection("embed", direction)
  render(<Diagram hasToolbar={hasToolbar} />)
  await settle()
}
const setWorld = (state: Partial<World>) => act(() => world.setState(state))
const sendFrame = (at: number, more: object = {}) =>
  act(() => engine.respond({ ...emptyFrameAt(seconds(at)), branch: 0, ...more } as Frame))
const request = () => vi.mocked(requestDiagram).mock.lastCall?.[0]
const cards = () => [...document.querySelectorAll<HTMLElement>(".react-flow__node")].map(({ dataset }) => dataset["id"])
const paths = () => textsAt("[data-testid=path-sentence]")

describe("the request to the engine", () => {
  test("tells hidden namespaces from hidden names, and follows the direction", async () => {
    settings.setState({ hiddenNamespaces: ["kube-system"] })
    await open("machine", {}, { exclude: ["tools", "shop/db"], machines: ["node-2"], show: ["probes"] })
    expect(request()).toMatchObject({ hiddenNamespaces: ["kube-system", "tools"], hiddenNames: ["shop/db"] })
    expect([request()?.machines, request()?.marks]).toEqual([["node-2"], { probes: "all" }])
    act(() => setDirection("user", { facts: ["limits"] }))
    expect(request()?.marks).toEqual({ probes: "all", memory: "all" })
  })

  test.each<[DiagramView, Direction, string]>([
    ["cluster", {}, "graph etcd visits"],
    ["cluster", { show: ["incoming"] }, "graph etcd visits graph network"],
    ["application", { show: ["incoming"] }, "graph visits map"],
    ["application", { history: "shown" }, "graph visits map history"],
  ])("of the view %s with %j is for %s", async (view, direction, parts) => {
    await open(view, {}, direction)
    expect(request()?.parts.join(" ")).toBe(parts)
  })
})

test.each([
  ["sandbox", "cluster", "writes", "plain"],
  ["sandbox", "machine", "all", "api"],
  ["scenario", "cluster", "all", "api"],
] as const)("in a %s, the view %s draws %s messages in %s wording", async (type, view, messages, wording) => {
  navigation.setState({ screen: { type, status: "open", cluster: "c" } })
  await open(view)
  expect(currentDisplay()).toMatchObject({ messages, wording })
})

describe("the panels", () => {
  const lessonPanels = [{ title: "lesson's panel", path: "api" }] as const
  const etcd = { revision: 7, size: 1, available: 1, quorum: 1, state: "healthy" } as const
  const controlPlane = { members: [], leases: [], keys: [], scheduling: undefined, servers: {} }

  test.each<[DiagramView, Direction["show"], boolean, string[], boolean]>([
    ["cluster", ["all"], false, [], false],
    ["cluster", ["pods"], true, ["lesson's panel"], false],
    ["cluster", ["pods", "api-request"], true, ["refused request", "lesson's panel"], false],
    ["cluster", ["api-request"], false, ["any request"], true],
    ["cluster", ["api-request"], true, ["lesson's panel"], true],
    ["machine", ["api-request"], false, ["refused request"], false],
    ["control-plane", ["api-request"], false, ["any request"], false],
    ["control-plane", ["all"], false, ["any request"], false],
    ["control-plane", ["keys"], false, [], false],
    ["network", ["pods"], true, [], false],
    ["path", ["api-request"], true, [], false],
  ])("of the view %s with %j, and those of a lesson (%s), are %j", async (view, show, hasPanels, shown, isAlone) => {
    if (hasPanels) renderHook(() => usePanelSource(lessonPanels))
    await open(view, { etcd, controlPlane }, { show: show! })
    expect([paths(), screen.getByTestId("diagram-view").hidden]).toEqual([shown, isAlone])
  })

  test.each(["all", "api-request"] as const)("have no request with '%s' where its gates are secret", async (part) => {
    world.setState({ policy: blindPolicy })
    await open("control-plane", { etcd, controlPlane }, { show: [part] })
    expect(paths()).toEqual([])
    expect(cards()).toContain("cp-1")
  })
})

test.each([
  ["chooses a request", () => chooseRequest({ id: 1 } as never)],
  ["opens the list", showRequestList],
])("the Requests view shows the path of an embed's object until the reader %s", async (_, choose) => {
  await open("path", {}, { camera: ["services/default/web", "node-1"] })
  expect(paths()).toEqual(["services/default/web"])
  act(choose)
  expect(screen.queryByTestId("object-path")).toBeNull()
})

describe("a request's hops", () => {
  const addresses = { source: "10.0.0.1:4000", destination: "10.0.0.2:80" }
  const hops = ["send", "socket", "respond", "receive"].map((kind, i) => ({
    kind,
    place: { id: `place-${i}`, host: "node-1", kind: "pod", name: "web", address: "10.0.0.2" },
    through: [],
    before: addresses,
    after: addresses,
    about: {},
    rules: [],
    connection: 0,
    isReply: i >= 2,
    failed: false,
  }))
  const connections = [{ kind: "request", title: "GET /", server: "web", attempts: 1 }]
  const path = { id: "1", title: "GET /", client: "curl", outcome: "succeeded", result: "200", connections, hops }
  const position = () => screen.queryByText(/\d of 4$/)?.textContent.replace(/^\D*/, "")
  const currentSection = () =>
    [...document.querySelectorAll("nav button")].findIndex((each) => each.matches("[aria-current=step]"))

  async function openRequest(gates: object | undefined) {
    const { answer } = engine
    onTestFinished(() => void (engine.answer = answer))
    engine.answer = ({ type }) => (type === "requests" ? { type, path, gates } : undefined)
    world.setState({ requests: { type: "available", version: 1 } as never })
    showRequestPath({ id: "1" }, false)
    await act(async () => render(<RequestsView />))
  }

  test("are one click behind its gates", async () => {
    await openRequest(pathOf("gates"))
    expect([paths(), position()]).toEqual([["gates"], undefined])
    fireEvent.click(screen.getByTestId("toggle-hops"))
    expect([paths(), position()]).toEqual([[], "1 of 4"])
    fireEvent.click(screen.getByTestId("toggle-hops"))
    expect(paths()).toEqual(["gates"])
  })

  test("show at once without gates, take the focus, and follow the keys within their bounds", async () => {
    await openRequest(undefined)
    const root = screen.getByTestId("request-path")
    expect([document.activeElement, screen.queryByTestId("toggle-hops")]).toEqual([root, null])
    const after = (key: string, altKey = false) => {
      fireEvent.keyDown(root, { key, altKey })
      return `${position()} in ${currentSection()}`
    }
    expect(["ArrowLeft", "ArrowRight", "End", "ArrowRight", "ArrowLeft", "Home"].map((key) => after(key))).toEqual([
      "1 of 4 in 0",
      "2 of 4 in 0",
      "4 of 4 in 1",
      "4 of 4 in 1",
      "3 of 4 in 1",
      "1 of 4 in 0",
    ])
    expect(after("ArrowRight", true)).toBe("1 of 4 in 0")
  })

  test("have buttons for each section and for the hop before and after", async () => {
    await openRequest(undefined)
    const [previous, next, list] = document.querySelectorAll("button[aria-disabled], button[aria-pressed]")
    expect([previous?.ariaDisabled, next?.ariaDisabled]).toEqual(["true", "false"])
    const after = (button: Element | null | undefined) => (fireEvent.click(button!), position())
    expect([document.querySelector("nav button + button"), previous, next, next].map(after)).toEqual([
      "3 of 4",
      "2 of 4",
      "3 of 4",
      "4 of 4",
    ])
    expect([previous?.ariaDisabled, next?.ariaDisabled]).toEqual(["false", "true"])
    fireEvent.click(list!)
    expect(textsAt("ol > li")).toHaveLength(4)
  })
})

describe("the Machine view", () => {
  const kubelet = { name: "kubelet", type: "service", condition: "running", lines: [], calls: [] } as const
  const machineOf = (name: string) => ({ name, parts: [{ processes: [kubelet], files: [] }] })
  const chooser = () => screen.queryByLabelText<HTMLSelectElement>("Machine to show")

  test("offers the cluster's machines, and selects the chosen one", async () => {
    await open("machine", { machines: [machineOf("gone"), machineOf("node-1")] })
    expect([chooser()?.value, textsAt("option")]).toEqual(["node-1", ["cp-1", "node-1", "node-2"]])
    fireEvent.change(chooser()!, { target: { value: "node-2" } })
    expect(settings.getState().selection).toBe("node-2")
  })

  test("offers no choice where the machines are given", async () => {
    await open("machine", { machines: [machineOf("node-1")] }, { machines: ["node-1"] })
    expect(chooser()).toBeNull()
    expect(cards()).toContain("node-1/kubelet")
  })

  test("says that a machine is empty only once the engine has answered", async () => {
    await open("machine")
    expect(screen.getByTestId("diagram-view").textContent).toBe("")
    setWorld({ diagram: { machines: [{ name: "node-1", parts: [] }] } })
    expect(screen.getByTestId("diagram-view").textContent).toMatch(/^This machine has no processes to show/)
  })
})

describe("connections", () => {
  const peers = ["default/api", "shop/web"].map((id) => ({
    key: `pods/${id}`,
    namespace: id.split("/")[0]!,
    name: id.split("/")[1]!,
  }))
  const reach = (verdict: Reach["verdict"], ports = ""): Reach => ({ verdict, ports, isolatedBy: [] })
  const network: NetworkFacts = {
    destinations: peers,
    rows: [
      { source: peers[0]!, cells: [reach("self"), reach("ports", "TCP 80")] },
      { source: peers[1]!, cells: [reach("blocked"), reach("mixed")] },
    ],
    omitted: 0,
    drops: [],
  }

  test("are a table in the Network view, beside a drawing of the selected workload", async () => {
    await open("network", { network })
    expect(textsAt("td")).toEqual(["same Pod", "only TCP 80", "blocked", "differs by Pod"])
    const icons = [...document.querySelectorAll("td svg")].map(({ outerHTML }) => outerHTML)
    expect(new Set(icons).size).toBe(3)
    const blockedCard = () => screen.getByLabelText(/^From web to api: blocked/).closest("[data-id]")
    act(() => settings.setState({ selection: "pods/default/api" }))
    expect(blockedCard()?.getAttribute("data-id")).toBe("pods/shop/web")
    act(() => settings.setState({ selection: "pods/shop/web" }))
    expect(blockedCard()?.getAttribute("data-id")).toBe("outgoing:pods/default/api")
  })

  test("take the place of the Cluster view's cards when they are the subject", async () => {
    await open("cluster", { graph, network }, { show: ["incoming"], workload: "shop/web" })
    expect(cards()).toContain("pods/shop/web")
    expect(cards()).not.toContain("pods/default/web-1")
  })
})

describe("requests on their way", () => {
  const visits = { ...noVisits, sources: [usersOf([["services/default/web"]])] }
  const journeys = [9, 10.5, 11].map((at) => ({ source: "users", stops: [], outcome: "served", sentAt: seconds(at) }))

  test.each(["cluster", "application"] as const)("are drawn in the view %s only with its users", async (view) => {
    await open(view, { graph, visits })
    expect(cards()).toEqual(expect.arrayContaining(["pods/default/web-1", expect.stringContaining("users")]))
    expect(screen.queryByTestId("request-dots")).not.toBeNull()
    act(() => setDirection("user", { show: ["pods", "services"] }))
    expect(screen.queryByTestId("request-dots")).toBeNull()
  })

  test.each([
    [11, [0, 250, 500]],
    [10.1, [0, 500, 1_000]],
  ])("of a frame from 10 s to %d s start after %j ms", async (until, delays) => {
    const show = vi.spyOn(Dots.prototype, "show").mockReturnValue(undefined)
    await open("application", { graph })
    sendFrame(10)
    sendFrame(until, { journeys })
    expect(show.mock.calls.map(([, , delay]) => Math.round(delay))).toEqual(delays)
  })

  test.each<[string, boolean, Partial<World>, boolean]>([
    ["a rewind", true, { now: seconds(9) }, true],
    ["a seek forward", false, { now: seconds(11) }, true],
    ["another branch", true, { branch: 2 }, true],
    ["another cluster", true, { booted: {} as never }, true],
    ["another level", true, { policy: { ...sandboxPolicy, level: "API" as never } }, true],
    ["a replay", true, { now: seconds(11) }, false],
    ["a pause", true, { now: seconds(11), playing: false }, false],
    ["a step to the present", false, { now: seconds(20) }, false],
    ["a frame of a paused cluster", false, { eventsHandled: 1 }, false],
  ])("after %s (playing: %s, %j) are removed: %s", async (_, playing, change, isCleared) => {
    world.setState({ playing, now: seconds(10), end: seconds(20) })
    await open("application", { graph })
    const clear = vi.spyOn(Dots.prototype, "clear")
    setWorld(change)
    expect(clear.mock.calls.length > 0).toBe(isCleared)
  })
})

test("the map is empty with only the API server's Service", async () => {
  await open("application", { graph: graphOf([serviceOf("kubernetes")]) })
  expect(screen.getByTestId("diagram-view").textContent).toMatch(/no workloads or Services yet/)
})

test("the Cluster view's facts follow the visits and a node's kubelet, but not its heartbeat", () => {
  const withNode = (more: object) => ({ nodes: new Map(nodes).set("node-1", { ...nodes.get("node-1")!, ...more }) })
  const { result } = renderHook(useClusterFacts)
  const first = result.current
  setWorld(withNode({ lastHeartbeatAt: 1 }))
  expect(result.current).toBe(first)
  setWorld(withNode({ otherKubelet: "v1.35.0" }))
  expect(result.current.nodes.get("node-1")?.otherKubelet).toBe("v1.35.0")
  const visits = { ...noVisits }
  setWorld({ diagram: { visits } })
  expect(result.current.visits).toBe(visits)
})

describe("the History strip", () => {
  const openStrip = (more: Partial<ClusterHistory>) =>
    open(
      "machine",
      { history: { type: "kept", history: historyWith(more), axis: { from: 0, until: 100 } } },
      { history: "shown" },
    )
  const summary = () => screen.getByTestId("history-strip").firstElementChild!

  test("reads the alert at the moment that is shown", async () => {
    const points = [[0, 1] as const, [60, 9] as const]
    await openStrip({ plots: [{ label: "Errors", unit: "", points, alert: { firedAt: 70, threshold: 5 } }] })
    expect(piecesOf(screen.getByTestId("alert-reading"))).toBe("Errors | 9 | Alert fired")
    setWorld({ now: seconds(30), end: seconds(100) })
    expect(piecesOf(screen.getByTestId("alert-reading"))).toBe("Errors | 1")
  })

  test.each([
    [0, "No requests failed", false],
    [3, "3 requests failed", true],
  ])("with %d failures says '%s', and names the first mark", async (failed, text, isRed) => {
    const counts = [requestCount(0, 100, 10 - failed, failed)]
    const users = { name: "users", succeeded: 10 - failed, failed, counts, errors: {} }
    const marks = [{ type: "outOfMemory", at: 50, detail: "" }] as never
    const lanes = [laneWith("web-1", { spans: [span(0, 50, "Ready"), span(50, 100, "Error")], marks })]
    await openStrip({ lanes, traffic: [users] })
    expect([piecesOf(summary()), summary().querySelector("p.text-failed") !== null]).toEqual([
      `${text} | OOMKilled`,
      isRed,
    ])
  })
})

describe("the caption", () => {
  const lineOf = (id: number, say: string, about: object, tone = "learner") => ({
    id,
    at: seconds(id),
    say,
    about,
    tone,
    subject: "",
    interesting: true,
  })
  const saved = lineOf(1, "terminal/line", { line: "cat > web.yaml" })
  const message = lineOf(2, "play/said", { text: "The Pod starts." }, "plain")
  beforeEach(() => {
    onTestFinished(trackCaptions())
    world.setState({ booted: { epochMicros: 0 } as never })
  })

  test("says what the editor did, and keeps that above what followed", () => {
    const { container } = render(<Caption />)
    sendFrame(1, { lines: [saved] })
    expect(textsAt("p", container)).toEqual([expect.stringMatching(/You saved web\.yaml$/)])
    sendFrame(2, { lines: [message] })
    expect(textsAt("p", container)).toEqual([expect.stringMatching(/You saved web\.yaml$/), "The Pod starts."])
  })

  test("of a small screen gives way to the event log", () => {
    const { container } = render(<CaptionStrip hasHint={false} />)
    sendFrame(2, { lines: [message] })
    expect(container.textContent).toBe("The Pod starts.")
    act(() => showSheet("events"))
    expect(container.textContent).toBe("")
  })
})

describe("a wire", () => {
  const points = [0, 40].map((y) => ({ x: 10, y }))
  const wireOf = (more: Partial<Wire>): Wire => ({
    from: "a",
    to: "b",
    state: "active",
    colour: "red",
    points,
    ...more,
  })
  function draw(more: Partial<Wire>, end?: string) {
    const [edge] = edgesOf([wireOf(more)], end)
    return render(<svg>{<WireView {...(edge as unknown as Parameters<typeof WireView>[0])} />}</svg>).container
  }

  test.each<[Partial<Wire>, string, string]>([
    [{}, "red", "path path"],
    [{ state: "broken", purpose: "control" }, "var(--problem)", "path path"],
    [{ state: "inactive" }, "var(--line-strong)", "path path"],
    [{ state: "inactive", purpose: "control" }, "red", "path path"],
    [{ to: "junction:1" }, "red", "path"],
    [{ isTunnel: true }, "red", "path path path"],
    [{ purpose: "call" }, "red", "path path circle"],
    [{ purpose: "call", isBlockedAtStart: true }, "red", "path path"],
  ])("with %j is %s, and has the shapes %s", (more, colour, shapes) => {
    const drawn = [...draw(more).querySelectorAll("g > *")]
    expect([drawn[0]?.getAttribute("stroke"), drawn.map(({ tagName }) => tagName).join(" ")]).toEqual([colour, shapes])
  })

  test("fades while another card has the focus", () => {
    const opacities = [undefined, "a", "b", "c"].map((end) => draw({}, end).querySelector("g")?.getAttribute("opacity"))
    expect(opacities).toEqual(["1", "1", "1", "0.45"])
  })
})

describe("metrics", () => {
  test("a readout names the last release by its letter, in writing and in speech", () => {
    const releases = [1, 2, 3].map((at) => ({ at: seconds(at), workload: "web", images: `web:${at}` }))
    const reading = { graph: { series: [] }, axis: { times: [seconds(2)], releases }, index: 0 } as unknown as Reading
    render(<Readout {...reading} anchor={() => ({ x: 0, y: 0 }) as never} hint={undefined} />)
    expect(piecesOf(document.body)).toMatch(/B \| web:2$/)
    expect(readoutText(reading)).toMatch(/\bB\b.*web:2$/)
  })

  test("a narrow table of targets leaves out the endpoint and its heading", () => {
    const target = { job: "web", name: "web-1", url: "http://web/metrics", health: "up" } as never
    render(<TargetsTab tab="targets" targets={[target]} count={1} />)
    expect(textsAt("[class*=':hidden']")).toEqual(["Endpoint", "http://web/metrics"])
  })
})
