// @vitest-environment jsdom
// Where a path is offered outside the diagram: in the inspector, in "Why?", below the terminal and in the Browser.
import { act, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { beforeEach, describe, expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import { sandboxPolicy, type Ability } from "../../../worker/protocol/policy.ts"
import { connect } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { requestChoice } from "../../tools/actions/request-path.ts"
import { ErrorPage } from "../../tools/browser/error-page.tsx"
import { PathOffer } from "../../tools/terminal/path-offer.tsx"
import { WhyPanel } from "../../tools/why/why-panel.tsx"
import { diagramView } from "../../view-state/diagram-view.ts"
import { arrangePanes } from "../../view-state/settings.ts"
import { ObjectDetails } from "./object-details.tsx"

vi.hoisted(() => vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: false })))
setUpComponents()
const engine = new FakeEngine()
connect(engine.handle)
beforeEach(() => world.setState(world.getInitialState()))

const key = "services/default/web"
const forbid = (ability: Ability) =>
  world.setState({ policy: { ...sandboxPolicy, can: { ...sandboxPolicy.can, [ability]: false } } })
const hasPath = () => screen.queryByTestId("path") !== null

function answerWith(gate: object, explanation?: object) {
  const gates = [
    { name: "name", state: "passed", sentences: [] },
    { name: "pods", sentences: ["The end."], ...gate },
  ]
  const path = { tracks: [{ id: "web", subject: "request", label: "web", gates }] }
  engine.answer = ({ type }) => {
    if (type === "path") return { type, path }
    return type === "why" ? { type: "explained", explanation } : undefined
  }
}

describe("the inspector", () => {
  const service = { apiVersion: "v1", kind: "Service", metadata: { name: "web", namespace: "default" } }
  function open() {
    world.setState({ objects: new Map([[key, service]]) })
    return act(async () => render(<ObjectDetails id={key} />))
  }

  test.each([
    [{ state: "waiting" }, false],
    [{ state: "stopped" }, true],
    [{ state: "waiting", isSuspect: true }, true],
  ])("shows a path that ends in %j: %s", async (gate, isShown) => {
    answerWith(gate)
    await open()
    expect([hasPath(), screen.getByRole("heading", { level: 2 }).textContent]).toEqual([isShown, "web"])
  })

  test("leaves a stopped path to 'Why?' where finding the fault is the task", async () => {
    forbid("getAdviceOnCluster")
    answerWith({ state: "stopped" })
    await open()
    expect(hasPath()).toBe(false)
  })

  test("keeps the path through a repair that replaces the object, but not for another object", async () => {
    answerWith({ state: "stopped" })
    const { rerender } = await open()
    answerWith({ state: "passed", sentences: ["Repaired."] })
    act(() => world.setState({ now: seconds(1), objects: new Map() }))
    await screen.findByText("Ready Pods: passed", {}, { timeout: 30_000 })
    expect([screen.queryByText("web not found") !== null, screen.queryByTestId("gone")]).toEqual([true, null])
    await act(async () => rerender(<ObjectDetails id="services/default/api" />))
    expect([hasPath(), screen.queryByTestId("gone") !== null]).toEqual([false, true])
  })
})

describe("'Why?'", () => {
  const line = (say: string) => ({ say, about: {} })
  const [said, other] = [line("said"), line("other")]

  test.each([
    ["object", [said, other], true, ["other"]],
    ["object", [other, said], true, ["other", "said"]],
    ["condition", [said, other], false, ["said", "other"]],
  ])("about the %s leaves out of %j only a first cause that its path gives", async (type, causes, withPath, shown) => {
    answerWith({ state: "stopped", sentences: [said] }, { causes, chains: [], blockers: [], notes: [], checked: ["x"] })
    await act(async () => render(<WhyPanel asked={{ say: "why>title", question: { type, key } } as never} />))
    expect([hasPath(), textsAt("[data-testid=why-causes] li")]).toEqual([withPath, shown])
  })
})

describe("the Browser's error page", () => {
  const visit = { at: 7, url: "http://shop.example/cart", result: "refused" } as never
  const offer = () => screen.queryByRole("button", { name: "Show path" })

  test("opens the path of its visit", async () => {
    world.setState({ requests: { type: "available" } as never })
    render(<ErrorPage visit={visit} error="refused" />)
    await userEvent.click(offer()!)
    expect(requestChoice.getState().choice).toEqual({ at: 7, text: "/cart" })
  })

  test.each([
    ["unresolved", "available", true],
    ["expired", "available", true],
    ["refused", "hidden", true],
    ["refused", "available", false],
  ] as const)("offers no path for the error %s, with %s requests and their gates: %s", (error, type, seesGates) => {
    world.setState({ requests: { type } as never })
    if (!seesGates) forbid("seeGates")
    render(<ErrorPage visit={visit} error={error} />)
    expect(offer()).toBeNull()
  })
})

describe("the terminal's offer", () => {
  const setLatest = (outcome: string, isToApiServer = false) =>
    world.setState({ requests: { type: "available", latest: { title: "GET web", outcome, isToApiServer } } as never })

  test.each([
    ["sandbox", "served", false, true, true],
    ["sandbox", "served", true, true, false],
    ["lesson", "served", false, true, false],
    ["lesson", "failed", true, true, true],
    ["lesson", "failed", false, false, false],
  ] as const)(
    "in a %s, for a %s request (to the API server: %s, with its gates: %s), is made: %s",
    (arrangement, outcome, isToApiServer, seesGates, isOffered) => {
      arrangePanes(arrangement)
      if (!seesGates) forbid("seeGates")
      setLatest(outcome, isToApiServer)
      render(<PathOffer />)
      expect(textsAt("button")).toEqual(isOffered ? ["Show pathGET web"] : [])
    },
  )

  test("opens the latest request's path, without its hops", async () => {
    requestChoice.setState({ showsHops: true })
    setLatest("failed")
    render(<PathOffer />)
    await userEvent.click(screen.getByRole("button"))
    expect([diagramView.getState().view, requestChoice.getState().showsHops]).toEqual(["path", false])
  })
})
