// @vitest-environment jsdom
import { act, render, renderHook, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest"
import { micros } from "../../../core/base/time.ts"
import { setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import type { Evidence, Field, Gate, Track } from "../../../worker/protocol/path.ts"
import { connect } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { PathFigure } from "../../widgets/path/path-figure.tsx"
import { draft, resetDraft } from "../editor/draft.ts"
import { editObject } from "../editor/edit-object.ts"
import { LivePath } from "./live-path.tsx"
import { useObjectPath } from "./use-object-path.ts"

vi.mock(import("../editor/edit-object.ts"), () => ({ editObject: vi.fn() }))
setUpComponents()

const field: Field = { kind: "Service", name: "web", namespace: "default", path: "spec.selector.app" }
const evidence: Evidence = {
  cards: [
    { kind: "Service", name: "web" },
    { kind: "Pod", name: "web-1" },
  ],
  rows: [
    { left: { label: "app", value: "wbe" }, right: { label: "app", value: "web" }, isWrong: true },
    { left: { label: "tier", value: "front" }, right: { label: "tier", value: "front" }, isWrong: false },
    { right: { label: "ready", value: "true" }, isWrong: false },
  ],
  field,
  command: "kubectl get endpointslices",
}
const gate = (name: Gate["name"], state: Gate["state"], more: Partial<Gate> = {}): Gate => ({
  name,
  state,
  sentences: [`${name} has ${state}.`],
  ...more,
})
const track = (id: string, ...gates: Gate[]): Track => ({ id, subject: "request", label: id, gates })
const stopped = track(
  "web",
  gate("name", "passed"),
  gate("pods", "stopped", { word: "none", sentences: ["No Pod has `app=wbe`."], evidence }),
  gate("port", "unreached"),
)
const served = track("api", gate("name", "passed"), gate("service", "passed"), gate("port", "passed"))
const sentence = () => screen.getByTestId("path-sentence").textContent
const choose = (name: string | RegExp) => userEvent.click(screen.getByRole("button", { name }))
const attributes = (selector: string, name: string) =>
  [...document.querySelectorAll(selector)].map((element) => element.getAttribute(name))

describe("a path", () => {
  test("opens on the gate that has stopped it, with the values that disagree and what to change", () => {
    render(<PathFigure path={{ tracks: [stopped] }} />)
    expect([sentence(), textsAt(".path-sentence code")]).toEqual(["No Pod has app=wbe.", ["app=wbe"]])
    expect(textsAt(".path-name")).toEqual(["Name", "Ready Pods", "Port"])
    expect(textsAt("li .path-spoken, .path-word")).toEqual([
      "Name: passed",
      "Ready Pods: stopped,",
      "none",
      "Port: not reached",
    ])
    expect(attributes("button", "aria-pressed")).toEqual(["false", "true"])
    expect(textsAt(".path-title")).toEqual(["Service web", "Pod web-1"])
    expect(textsAt(".path-row")).toEqual([
      "Service web, app wbe does not agree with Pod web-1, app web",
      "Service web, tier front agrees with Pod web-1, tier front",
      "Pod web-1, ready true",
    ])
    expect(attributes(".path-row", "data-wrong")).toEqual(["true", null, null])
    expect(attributes(".path-title", "data-side")).toEqual(["left", "right"])
    expect(attributes(".path-row", "style")).toEqual([2, 3, 4].map((row) => `grid-row: ${row};`))
    expect(textsAt(".path-next > *")).toEqual([
      "Change spec.selector.app of Service web",
      "See it with kubectl get endpointslices",
    ])
    expect(textsAt("[data-marked], [data-doubtful]")).toEqual([])
  })

  test("lines up the gates of its tracks, and marks the one that has stopped @medium", async () => {
    render(<PathFigure path={{ tracks: [served, stopped] }} />)
    expect(textsAt(".path-names > span")).toEqual(["Name", "Service", "Ready Pods", "Port"])
    const places = screen
      .getAllByRole("listitem")
      .map(({ style }) => `${style.getPropertyValue("--from")}-${style.getPropertyValue("--middle")}`)
    expect(places).toEqual(["1-2", "2-4", "4-8", "1-2", "2-6", "6-8"])
    const shown = () => textsAt("[data-marked] .path-label, .path-names > [data-shown]")
    expect(shown()).toEqual(["Ready Pods", "web"])
    await choose("Service: passed")
    expect([sentence(), shown(), textsAt(".path-row")]).toEqual(["service has passed.", ["Service", "api"], []])
  })

  test("keeps the chosen gate until it ends elsewhere", async () => {
    const { rerender } = render(<PathFigure path={{ tracks: [stopped] }} />)
    await choose("Name: passed")
    rerender(<PathFigure path={{ tracks: [structuredClone(stopped)] }} />)
    expect(sentence()).toBe("name has passed.")
    rerender(<PathFigure path={{ tracks: [{ ...served, id: "web" }] }} />)
    expect(sentence()).toBe("port has passed.")
  })

  test("shows a summary instead of any gate, until one is chosen", async () => {
    render(<PathFigure path={{ tracks: [served, stopped] }} summary="One of two fails." />)
    expect([sentence(), textsAt("[data-shown], [data-marked], .path-row")]).toEqual(["One of two fails.", []])
    await choose(/^Ready Pods: stopped/)
    expect(sentence()).toBe("No Pod has app=wbe.")
  })

  test("opens on the track that it is told to, and has no controls on a static page", () => {
    render(<PathFigure path={{ tracks: [stopped, served] }} opensOn={served} isStatic />)
    expect([sentence(), textsAt("button, [aria-live]")]).toEqual(["port has passed.", []])
  })

  test("marks a stop that may not happen on another cluster", () => {
    render(<PathFigure path={{ tracks: [track("web", gate("name", "stopped", { isSuspect: true }))] }} />)
    expect(attributes("section, li", "data-doubtful")).toEqual(["true", "true"])
  })
})

describe("the field of a live path", () => {
  const yaml = "apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  selector:\n    app: wbe\n"
  const link = (name: string) => screen.findByRole("button", { name }, { timeout: 30_000 })
  const open = (more: Partial<Field> = {}) => {
    const gates = [gate("pods", "stopped", { evidence: { ...evidence, field: { ...field, ...more } } })]
    return act(async () => void render(<LivePath path={{ tracks: [track("web", ...gates)] }} />))
  }
  beforeEach(() => {
    resetDraft({ scratch: "", tabs: [] })
    world.setState({ files: new Map() })
  })

  test("names its line in the editor's text", async () => {
    resetDraft({ scratch: yaml, tabs: [] })
    await open()
    expect((await link("Your text, line 7")).title).toBe("spec.selector.app")
  })

  test("opens the manifest on the laptop that has the object", async () => {
    const files = { "/home/learner/a.txt": yaml, "/home/learner/api.yml": yaml.replace("web", "web-api") }
    world.setState({ files: new Map(Object.entries({ ...files, "/home/learner/web.yml": `# Web\n${yaml}` })) })
    await open()
    await userEvent.click(await link("web.yml, line 8"))
    await vi.waitFor(() => expect(draft.getState().path).toBe("/home/learner/web.yml"))
  })

  test("edits the live object if no text has it", async () => {
    await open()
    await userEvent.click(await link("Edit Service web"))
    await expect.poll(() => vi.mocked(editObject).mock.lastCall?.[0]).toMatchObject({ kind: "Service", name: "web" })
  })

  test("is only named if the object was refused", async () => {
    await open({ isUnstored: true })
    expect(textsAt(".path-next > *")[0]).toBe("Change spec.selector.app of Service web")
  })
})

test("an object's path is asked for as the cluster moves on, and becomes its workload's once the Pod is gone", async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const engine = new FakeEngine()
  connect(engine.handle)
  const paths = new Map([
    ["pod", { tracks: [stopped], owner: "workload" }],
    ["workload", { tracks: [served], owner: "workload" }],
  ])
  engine.answer = (request) => (request.type === "path" ? { type: "path", path: paths.get(request.key) } : undefined)
  const wait = () => act(() => vi.advanceTimersByTimeAsync(1_000))
  const { result, unmount } = renderHook(() => useObjectPath("pod"))
  await wait()
  expect([result.current?.tracks, engine.requests.length]).toEqual([[stopped], 1])
  paths.delete("pod")
  world.setState({ now: micros(5) })
  await wait()
  expect([result.current?.tracks, engine.requests.length]).toEqual([[served], 3])
  unmount()
  world.setState({ now: micros(6) })
  await wait()
  expect(engine.requests).toHaveLength(3)
})
