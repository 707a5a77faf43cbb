// @vitest-environment jsdom
// @vitest-environment-options { "url": "https://example.org/course/" }
import { act, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { strFromU8, unzipSync } from "fflate"
import type { ReactNode } from "react"
import { describe, expect, test, vi } from "vitest"
import { setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import { failedRun, figureRunOf, figureSeeds, type Setting } from "../../../worker/protocol/experiment.ts"
import { connect } from "../../cluster/engine/connection.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { decodeExperiment } from "../../navigation/read-scenario-link.ts"
import { experimentLink } from "../../navigation/scenario-link-data.ts"
import { keepScenarioLink } from "../../navigation/scenario-link.ts"
import { downloadBlob, downloadText } from "../../platform/download.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import { FigurePage } from "./figure-page.tsx"
import { FigureShare } from "./figure-share.tsx"
import { SharePanel } from "./share-panel.tsx"
import { figureLink } from "./shared-figure.ts"

vi.mock(import("../../platform/download.ts"), async (original) => ({
  ...(await original()),
  downloadBlob: vi.fn(),
  downloadText: vi.fn(),
}))
vi.mock(import("../../cluster/opening/boot-snapshots.ts"), () => ({ loadBootSnapshot: async () => undefined }))

setUpComponents()
const engine = new FakeEngine()
connect(engine.handle)

const site = "https://example.org/course/"
const field = (name: string) => screen.queryByRole<HTMLInputElement>("textbox", { name })?.value
const html = () => field("HTML to paste into a page")
const alert = () => screen.queryByRole("alert")?.textContent

describe("the panel", () => {
  test("has the whole link, its size, and HTML that embeds it", () => {
    render(
      <SharePanel link="?lesson=pods&step=2" embed={{ paused: "", title: 'A "{b}"' }} notes={[false, "A note."]} />,
    )
    expect(field("Link")).toBe(`${site}?lesson=pods&step=2`)
    expect(screen.getByTestId("share-size").textContent).toBe("46 characters")
    expect(html()).toBe(
      '<script async src="https://example.org/embed.js"></script>' +
        `<orrery-cluster paused title="A &#34;&#123;b&#125;&#34;" link="${site}?lesson=pods&#38;step=2"></orrery-cluster>`,
    )
    expect([textsAt("li"), alert()]).toEqual([["A note."], undefined])
  })

  test.each([
    ["Copy link", "Link"],
    ["Copy HTML", "HTML to paste into a page"],
  ])("'%s' copies its own field", async (name, label) => {
    const user = userEvent.setup()
    render(<SharePanel link="?lesson=pods" />)
    await user.click(screen.getByRole("button", { name }))
    expect(await navigator.clipboard.readText()).toBe(field(label))
    expect(screen.getAllByRole("button", { name: "Copied" })).toHaveLength(1)
  })

  test.each([
    [2_000, false],
    [2_001, true],
  ])("warns of a link of %i characters: %s", (length, warns) => {
    render(<SharePanel link={"#".padEnd(length - site.length, "x")} />)
    expect(alert()?.startsWith("Email and chats may cut off") ?? false).toBe(warns)
  })

  test("has no HTML for an exam, and says why", () => {
    render(<SharePanel link="?scenario=cka" isExam />)
    expect([html(), textsAt("li")]).toEqual([
      undefined,
      ["There is no HTML, because an embed cannot hold a graded exam."],
    ])
  })

  test("offers only the files if there is no link", () => {
    render(
      <SharePanel link={{ refused: "Too large." }} notes={["A note."]}>
        <button type="button">Save</button>
      </SharePanel>,
    )
    expect([field("Link"), alert(), textsAt("li"), textsAt("button")]).toEqual([undefined, "Too large.", [], ["Save"]])
  })

  test.each([
    ["localhost", true],
    ["127.0.0.1", true],
    ["[::1]", true],
    ["localhost.example.org", false],
  ])("says that an address on %s is local: %s", (host, isLocal) => {
    const { location } = globalThis
    vi.stubGlobal("location", new URL(`http://${host}/`))
    render(<SharePanel link="?lesson=pods" />)
    vi.stubGlobal("location", location)
    expect(screen.queryByText(/works only on your computer/) !== null).toBe(isLocal)
  })
})

describe("a figure", () => {
  const period: Setting = { name: "period", label: "Period", unit: "s", control: "slider", values: [1, 2], initial: 1 }
  const figure = { axis: { from: 0, until: 10 }, results: [], goals: [], rows: [] }
  const experiment = { title: "Slow probes", seconds: 10, figure, settings: [period] }
  const files = { editor: "title: Slow probes", "web.yaml": "kind: Pod" }
  const source = { file: "editor", files: { ...files, "private.yaml": "kind: Secret" } }
  const linked = (link = "") => decodeExperiment(link.split("#scenario1.")[1] ?? "")
  const saveHtml = () => userEvent.click(screen.getByRole("button", { name: "Save the figure as one HTML file" }))
  const serveViewer = (status: number) =>
    vi
      .spyOn(globalThis, "fetch")
      .mockResolvedValue(Response.json({ script: "", style: "", policy: "", notices: "" }, { status }))

  /** The run with a period of 2 fails. */
  async function open(page: ReactNode, read: object = {}) {
    engine.requests.length = 0
    vi.mocked(downloadText).mockClear()
    engine.answer = (request) => {
      const { type } = request
      const topology = defaultTopology
      if (type === "experiment/read") return { type, experiment, topology, manifests: ["web.yaml"], ...read }
      if (type !== "experiment/run") return undefined
      if (request.values["period"] === 2) return { type: "experiment/refused", problems: ["No."] }
      return { type, run: { ...figureRunOf(failedRun(request.values, []), undefined), status: "done" } }
    }
    await act(async () => void render(page))
  }

  test("is shared with only the manifests that it names", async () => {
    await open(<FigureShare source={source} />)
    expect(linked(field("Link"))).toEqual({ source: { file: "editor", files }, values: {}, isCopy: false })
    expect(screen.getByText(/It opens with Period 1s\.$/)).toBeDefined()
    expect(html()).toContain('<orrery-cluster experiment title="Slow probes" link=')
    expect(textsAt("li")).toEqual([])
  })

  test("has the values that were changed in its link", () => {
    expect(linked(figureLink({ source, experiment, description: "", values: { period: 2 } }))?.values).toEqual({
      period: "2",
    })
  })

  test("that is invalid has its problems instead of a link", async () => {
    await open(<FigureShare source={source} />, { type: "experiment/refused", problems: ["No title.", "No cluster."] })
    expect([field("Link"), alert()?.split("\n").slice(1)]).toEqual([undefined, ["No title.", "No cluster."]])
  })

  test("is saved as a zip, in which the editor's text has a file name", async () => {
    await open(<FigureShare source={source} />)
    await userEvent.click(screen.getByRole("button", { name: "Save its YAML as a zip" }))
    const [name, blob] = vi.mocked(downloadBlob).mock.lastCall!
    const entries = Object.entries(unzipSync(new Uint8Array(await blob.arrayBuffer())))
    expect([name, Object.fromEntries(entries.map(([path, bytes]) => [path, strFromU8(bytes)]))]).toEqual([
      "slow-probes.zip",
      { "scenario.yaml": files.editor, "web.yaml": files["web.yaml"] },
    ])
  })

  test("is saved as HTML, with every seed of each run that does not fail", async () => {
    serveViewer(200)
    await open(<FigureShare source={source} />)
    await saveHtml()
    expect((await screen.findByRole("alert")).textContent).toMatch(/^Saved\. One run has failed/)
    expect(downloadText).toHaveBeenCalledExactlyOnceWith(
      "slow-probes.html",
      expect.stringContaining("<title>Slow probes</title>"),
      "text/html",
    )
    const runs = engine.requests.flatMap((each) =>
      each.type === "experiment/run" ? [[each.values["period"], each.seedOffset]] : [],
    )
    expect(runs).toEqual([...Array.from({ length: figureSeeds }, (_, seed) => [1, seed]), [2, 0]])
  })

  test.each([
    ["the site lacks the viewer", 2, /^figure-viewer\.json did not load/],
    ["it has too many runs", 5_000, /^The settings have 5000 combinations/],
  ])("is not saved if %s", async (_, length, warning) => {
    serveViewer(404)
    const settings = [{ ...period, values: Array.from({ length }, (_, i) => i + 1) }]
    await open(<FigureShare source={source} />, { experiment: { ...experiment, settings } })
    await saveHtml()
    expect((await screen.findByRole("alert")).textContent).toMatch(warning)
    expect(downloadText).not.toHaveBeenCalled()
  })

  test("opens from its link with its title, its description, its values and a way to change it", async () => {
    keepScenarioLink(experimentLink(source, { period: 2 })!.replace(/^[^#]*/, ""))
    await open(<FigurePage />, { description: "Raise `periodSeconds`." })
    expect(textsAt("header > *")).toEqual(["Slow probes", "Raise periodSeconds."])
    expect(screen.getByRole("slider").getAttribute("aria-valuetext")).toMatch(/^2/)
    const copy = screen.getByRole<HTMLAnchorElement>("link", { name: "Change this figure in the builder" })
    expect(linked(copy.href)).toMatchObject({ source, isCopy: true })
  })

  test("whose link has lost its end simulates nothing", async () => {
    keepScenarioLink(
      experimentLink(source, {})!
        .replace(/^[^#]*/, "")
        .slice(0, -9),
    )
    await open(<FigurePage />)
    expect([textsAt("h1"), engine.requests]).toEqual([[], []])
    expect(screen.getByRole("article").textContent).toMatch(/link/)
  })
})
