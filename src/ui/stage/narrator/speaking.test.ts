// When the narrator speaks, and how much. The page's stores are set directly, and the clock is fake.
import { beforeEach, describe, expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { bucketAt } from "../../../dev/testing/stored-history.ts"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { world, type World } from "../../cluster/engine/world.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { diagramView } from "../../view-state/diagram-view.ts"
import { settings } from "../../view-state/settings.ts"
import { setDirection } from "../diagram/direction.ts"
import { drawn, type Painted } from "../diagram/drawn.ts"
import type { Box } from "../diagram/layout/sheet.ts"

const page = vi.hoisted(() => ({ spoken: [] as string[], screen: {}, isInTerminal: false }))
vi.mock("../../platform/announce.ts", () => ({ announce: (text: string) => text && page.spoken.push(text) }))
vi.mock("../../navigation/navigate.ts", () => ({ currentScreen: () => page.screen }))

openCatalogue()
const { describeCluster, sayChanges, startNarrator } = await import("./narrator.ts")
vi.stubGlobal("document", { activeElement: { closest: () => page.isInTerminal } })
vi.useFakeTimers()
vi.stubGlobal("requestAnimationFrame", () => 0)
startNarrator()

const initial = world.getState()
const setWorld = (fields: Partial<Record<keyof World, unknown>>) => world.setState(fields as World)
const policyWith = (seeCauses: boolean) => ({ ...initial.policy, can: { ...initial.policy.can, seeCauses } })

function spokenWithin(time: number) {
  vi.advanceTimersByTime(time * 1_000)
  return page.spoken.splice(0)
}

function answerTo(ask: () => void) {
  spokenWithin(60)
  ask()
  return spokenWithin(0).join(" ")
}

/** Draws cards such as "A is on.", whose first word is their ID. */
const draw = (...cards: string[]) =>
  drawn.setState({ boxes: cards.map((description) => ({ id: description.split(" ")[0], description }) as Box) })

function setSite(state: "up" | "down") {
  const spans = [1, 2, 3].map((at) => (state === "up" ? bucketAt(at, 1) : bucketAt(at, 0, 1)))
  setWorld({ traffic: new Map([["users", { target: "web", spans }]]) })
}

const crash = { id: 1, at: seconds(100), tone: "learner", say: "host/crash", about: { host: "A" } }
const crashed = "You crashed the machine A."
const down = "The site at web is down."

function crashMachine() {
  setWorld({ marks: [crash] })
  setSite("down")
  draw("A is off.")
}

beforeEach(() => {
  Object.assign(page, { screen: {}, isInTerminal: false })
  world.setState(initial, true)
  setWorld({ booted: {}, now: seconds(100), playing: true, policy: policyWith(true) })
  currentCluster.setState({ until: undefined, isBeingReplaced: false })
  settings.setState({ narration: "all", screenReader: true })
  diagramView.setState({ view: "cluster" })
  setDirection("lesson", undefined)
  drawn.setState({ painted: undefined, summary: undefined })
  draw("A is on.")
  spokenWithin(60)
})

describe("without being asked, the narrator", () => {
  test.each([
    ["all", [crashed, down, "A is off."]],
    ["users", [crashed, down]],
    ["off", [crashed]],
  ] as const)("at the level %s says %j", (narration, spoken) => {
    settings.setState({ narration })
    crashMachine()
    expect(spokenWithin(60)).toEqual(spoken)
  })

  test.each([
    ["saved work is replayed", () => currentCluster.setState({ until: seconds(200) })],
    ["the cluster is being replaced", () => currentCluster.setState({ isBeingReplaced: true })],
    ["a page hides the cluster", () => Object.assign(page, { screen: { type: "page" } })],
  ])("is silent while %s", (_, begin) => {
    begin()
    crashMachine()
    expect(spokenWithin(60)).toEqual([])
  })

  test.each([
    ["a lesson opens", () => Object.assign(page, { screen: { status: "opening" } })],
    ["a scenario is set up", () => setWorld({ scenarioRun: { status: "setting" } })],
    ["time is skipped", () => setWorld({ skipping: true })],
  ])("says only the user's actions while %s", (_, begin) => {
    begin()
    crashMachine()
    expect(spokenWithin(60)).toEqual([crashed])
  })

  test.each([
    ["after a rewind", { now: seconds(99) }],
    ["in another cluster", { booted: {} }],
  ])("reports no change %s", (_, jump) => {
    setSite("down")
    spokenWithin(60)
    setWorld({ ...jump, marks: [crash] })
    setSite("up")
    draw("A is off.")
    expect(spokenWithin(60)).toEqual([])
  })

  test("does not take the cards of another view for new ones, even if they arrive late", () => {
    diagramView.setState({ view: "application" })
    expect(spokenWithin(1.5)).toEqual([])
    draw("A is off.", "B is on.")
    expect(spokenWithin(60)).toEqual(["A is off."])
  })

  test("waits until it has finished speaking, and then says only the latest state", () => {
    draw("A is off.")
    expect(spokenWithin(0.5)).toEqual(["A is off."])
    draw("A is starting.")
    expect(spokenWithin(2.5)).toEqual([])
    draw("A is on.")
    expect(spokenWithin(0.5)).toEqual(["A is on."])
  })

  test("lets news of a site wait only for earlier news of sites", () => {
    draw("A is off.")
    spokenWithin(0.5)
    setSite("down")
    expect(spokenWithin(0.5)).toEqual([down])
    setSite("up")
    expect(spokenWithin(2)).toEqual([])
    expect(spokenWithin(0.5)).toEqual(["The site at web is up again."])
  })

  test.each([
    [["B.", "C.", "D."], true, "B. C. D."],
    [["B.", "C.", "D.", "E."], true, "B. C. D. Press F8 for more."],
    [["B.", "C.", "D.", "E."], false, "B. C. D."],
  ])("says three of the changes %j, with screen reader mode %s", (cards, screenReader, text) => {
    settings.setState({ screenReader })
    draw(...cards)
    expect(spokenWithin(60)).toEqual([text])
  })

  test.each([
    ["all", ["A note on A says: Look here."]],
    ["users", []],
  ] as const)("at the level %s reads the callouts of drawn cards as %j", (narration, spoken) => {
    settings.setState({ narration })
    setDirection("lesson", {
      callouts: [
        { card: "A", text: "Look here" },
        { card: "B", text: "Not drawn" },
      ],
    })
    expect(spokenWithin(60)).toEqual(spoken)
  })

  test("says that an object is gone only once it has left the cluster, even if its card lingers", () => {
    const object = { key: "web", kind: "Service", name: "web", role: "service", status: "" }
    const show = (objects: object[], ids: string[]) => {
      setWorld({ diagram: { graph: { objects } } })
      drawn.setState({ boxes: ids.map((id) => ({ id, description: "", object }) as unknown as Box) })
      return spokenWithin(60)
    }
    show([object], ["web"])
    expect(show([object], [])).toEqual([])
    expect(show([object], ["web"])).toEqual(["The diagram now shows Service web."])
    expect(show([], ["web"])).toEqual(["Service web is gone."])
  })
})

describe("an action", () => {
  const message = { ...crash, say: "play/said", about: { text: "Hello." } }
  const command = (length: number) => ({ ...crash, say: "play/entered", about: { line: "x".repeat(length) } })

  test.each([
    ["is spoken if it is the latest", { marks: [command(1), { ...crash, id: 2 }] }, [crashed]],
    ["is spoken up to 5 s late", { marks: [{ ...crash, at: seconds(95) }] }, [crashed]],
    ["is not spoken later", { marks: [{ ...crash, at: seconds(94) }] }, []],
    ["is spoken although much time has passed in one frame", { marks: [crash], now: seconds(200) }, [crashed]],
    ["of a component is not spoken", { marks: [{ ...crash, tone: "normal" }] }, []],
    ["is not spoken while causes are hidden", { marks: [crash], policy: policyWith(false) }, []],
    ["that is a lesson's message is spoken", { marks: [message], scenarioRun: { isOfLesson: true } }, ["Hello."]],
    ["that is a scenario's message is left to its pane", { marks: [message], scenarioRun: {} }, []],
    ["that is a short command is read out", { marks: [command(160)] }, [expect.stringContaining("ran xxx")]],
    ["that is a long command is not read out", { marks: [command(161)] }, ["The scenario ran a script."]],
  ])("%s", (_, fields, spoken) => {
    setWorld(fields)
    expect(spokenWithin(60)).toEqual(spoken)
  })

  test("is spoken again if it is repeated, but not if the log is only sent again", () => {
    const spoken = [crash, { ...crash, id: 2 }, { ...crash, id: 3, at: seconds(101) }].map((mark) => {
      setWorld({ marks: [mark] })
      return spokenWithin(60)
    })
    expect(spoken).toEqual([[crashed], [], [crashed]])
  })

  test("is left to the terminal while that has the focus", () => {
    page.isInTerminal = true
    setWorld({ marks: [crash] })
    expect(spokenWithin(60)).toEqual([])
  })

  test("in the last frame of a replay is not spoken", () => {
    currentCluster.setState({ until: seconds(100) })
    spokenWithin(1)
    currentCluster.setState({ until: undefined })
    setWorld({ marks: [crash] })
    expect(spokenWithin(60)).toEqual([])
  })

  test.each([
    [false, ["The site at web has loaded."]],
    [true, []],
  ])("in a Browser with auto-refresh %s is spoken as %j", (autoRefresh, spoken) => {
    setWorld({ browser: { autoRefresh, visits: [{ number: 1, url: "http://web/", result: 200 }] } })
    expect(spokenWithin(60)).toEqual(spoken)
  })
})

describe("on request, the narrator", () => {
  test("says what has changed since the last request, even if it has said so already", () => {
    crashMachine()
    expect(answerTo(sayChanges)).toBe(`${down} A is off.`)
    expect(answerTo(sayChanges)).toBe("Nothing has changed since you last asked.")
  })

  test("does not later repeat a change that was still waiting to be spoken", () => {
    crashMachine()
    spokenWithin(0.5)
    sayChanges()
    expect(spokenWithin(60)).toEqual([`${down} A is off.`])
  })

  test("describes the cluster instead of its changes in another view, or without cards", () => {
    diagramView.setState({ view: "application" })
    expect(answerTo(sayChanges)).toBe("A is on.")
    draw()
    expect(answerTo(sayChanges)).toContain("No cards are drawn")
    expect(answerTo(sayChanges)).toContain("No cards are drawn")
  })

  test("describes sites, alerts and cards, and then the limits of its answer", () => {
    setSite("down")
    setWorld({ playing: false, diagram: { incidentAlerts: [] } })
    drawn.setState({ painted: {} as Painted })
    expect(answerTo(describeCluster)).toBe(
      `${down} No alert is firing. A is on. In a cluster of this size, single Pods are not narrated. The simulation is paused.`,
    )
  })

  test("gives the map's sentence before its cards", () => {
    drawn.setState({ summary: "db is scaled to 0." })
    expect(answerTo(describeCluster)).toBe("db is scaled to 0. A is on.")
  })

  test.each([
    ["firing", "The alert Errors is firing. First."],
    ["resolved", "The alert Errors has resolved."],
  ])("describes a %s alert as %j", (state, text) => {
    draw()
    setWorld({ diagram: { incidentAlerts: [{ name: "Errors", state, summaries: ["First", "Second"] }] } })
    expect(answerTo(describeCluster)).toBe(text)
  })

  test("refers to the Outline after twelve sentences", () => {
    const cards = Array.from({ length: 12 }, (_, i) => `${i}.`)
    draw(...cards)
    expect(answerTo(describeCluster)).toBe(cards.join(" "))
    draw(...cards, "More.")
    expect(answerTo(describeCluster)).toBe(`${cards.join(" ")} The Outline tab has the rest.`)
  })
})
