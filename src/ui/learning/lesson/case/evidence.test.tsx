// @vitest-environment jsdom
// What a lesson shows as evidence: a case's run, a proposed change, and the panel that a verdict opens.
import { act, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { Route } from "lucide-react"
import type { ComponentProps } from "react"
import { describe, expect, test, vi } from "vitest"
import { seconds } from "../../../../core/base/time.ts"
import { piecesOf, setElementSize, setUpComponents, textsAt } from "../../../../dev/page-testing/components.ts"
import { podSpan, sceneAxis, scenePod, sceneWith } from "../../../../dev/testing/stored-scene.ts"
import { translateMessage as t } from "../../../../messages/format.ts"
import type { Case } from "../../../../teaching/lessons/contract.ts"
import type { Track } from "../../../../worker/protocol/path.ts"
import type { Change } from "../../../../world/changes/contract.ts"
import { settings, showTab } from "../../../view-state/settings.ts"
import { ChangeCard } from "../../../widgets/change-card.tsx"
import { EvidenceButton } from "../evidence-button.tsx"
import { Evidence } from "./evidence.tsx"
import { evidenceOf, type SimulatedCase } from "./simulate-case.ts"
import { useSimulation } from "./use-simulation.ts"

vi.mock(import("./simulate-case.ts"), () => ({ evidenceOf: vi.fn() }))
setUpComponents()

const changeOf = (length = 1): Change => ({
  type: "object",
  key: "deployments/shop/web",
  kind: "Deployment",
  name: "shop/web",
  verb: "changed",
  writer: { manager: "helm", at: seconds(0) },
  excerpts: [{ heading: "spec", lines: Array.from({ length }, () => ({ sign: "+", text: "replicas: 1" })) }],
})
const press = (name: string) => userEvent.click(screen.getByRole("button", { name }))

describe("a case", () => {
  const spans = [podSpan(0, 10), podSpan(10, 60, "Error")]
  const drawing = { actions: [], rows: [{ type: "lanes", key: "pods", name: "web", of: "pods", lanes: [{ spans }] }] }
  const field = { kind: "Service", name: "web", namespace: "", path: "spec.selector" }
  const trackOf = (state: "passed" | "stopped"): Track => ({
    id: state,
    subject: "request",
    label: state,
    gates: [{ name: "pods", state, sentences: [`It has ${state}.`], evidence: { cards: [field], rows: [], field } }],
  })
  const simulated = {
    experiment: { settings: [], figure: { axis: sceneAxis, results: [], goals: [], rows: ["pods"] } },
    run: { ...drawing, values: {}, status: "done", results: [], scene: sceneWith({ pods: [scenePod(spans)] }) },
    chart: { drawing, axis: sceneAxis },
    transcript: [{ line: "kubectl get pods", output: "web Error\n" }],
    proposal: { changes: [changeOf()], transcript: [{ line: "kubectl get pdb", output: "none\n" }] },
    path: { tracks: [trackOf("passed"), trackOf("stopped")] },
  } as unknown as SimulatedCase
  function open(shows?: string, isAnswered = false) {
    setElementSize(700, 200)
    vi.mocked(evidenceOf).mockResolvedValue(simulated)
    const asked = { review: shows && { shows } } as Case
    const Simulated = () => <Evidence asked={asked} simulation={useSimulation(asked)} isAnswered={isAnswered} />
    return act(async () => void render(<Simulated />))
  }
  const shown = () => ["run-chart", "scene", "path", "proposed-change"].filter((id) => screen.queryByTestId(id))

  test("shows its chart and its commands @medium", async () => {
    await open()
    expect([shown(), textsAt("pre, h4")]).toEqual([["run-chart"], ["$ kubectl get pods", "web Error"]])
  })

  test("is simulated again after a failure", async () => {
    vi.mocked(evidenceOf).mockResolvedValueOnce(undefined)
    await open()
    expect([shown(), screen.getAllByRole("alert").length]).toEqual([[], 1])
    await press(t("lesson>case>retry"))
    expect(shown()).toEqual(["run-chart"])
  })

  test("that is a review shows nothing of the consequence until it is answered", async () => {
    await open("scene")
    expect([shown(), textsAt("pre, details")]).toEqual([["proposed-change"], ["$ kubectl get pdb", "none"]])
    expect([textsAt("section h4"), textsAt("header p")]).toEqual([
      [t("lesson>case>before")],
      [t("changes>verb>changed")],
    ])
  })

  test.each([
    ["scene", ["run-chart", "scene", "path", "proposed-change"], "It has stopped."],
    ["requests", ["run-chart", "path", "proposed-change"], "It has passed."],
  ])("that is a review of %s then folds the change, and advises no other", async (shows, parts, sentence) => {
    await open(shows, true)
    expect([shown(), textsAt(".path-sentence"), screen.queryByText(field.path)]).toEqual([parts, [sentence], null])
    expect([textsAt("details:not([open]) pre")[0], textsAt("[data-testid=consequence] pre")[0]]).toEqual([
      "$ kubectl get pdb",
      "$ kubectl get pods",
    ])
  })

  test("rests just before the end of a run that loses no request, and can be read as text", async () => {
    await open("scene", true)
    expect(screen.getByTestId("playhead").dataset["at"]).toBe("59.40")
    await press("Show as text")
    expect([shown(), screen.getByRole("figure").textContent]).toEqual([
      ["path", "proposed-change"],
      expect.stringContaining("Pods of web: Ready until 10 s, then Error."),
    ])
  })
})

describe("a change's card", () => {
  const show = (props: ComponentProps<typeof ChangeCard>) => piecesOf(render(<ChangeCard {...props} />).container)

  test("says who changed what, and speaks the sign of a line", () => {
    const origin = `${t("changes>verb>changed")} ${t("changes>by", { by: "helm" })} · ${t("changes>earlier")}`
    expect(show({ change: changeOf() })).toBe(
      `Deployment | shop/web | ${origin} | spec | + | ${t("changes>added")} | replicas: 1`,
    )
  })

  test.each([
    [14, false, 0],
    [15, false, 1],
    [15, true, 0],
  ])("with %i lines (proposed: %s) has %i folds", (length, isProposed, folds) => {
    show({ change: changeOf(length), isProposed })
    expect(textsAt("details")).toHaveLength(folds)
  })
})

test("a verdict's evidence takes the focus, gives it back, and makes way for a tool", async () => {
  render(
    <EvidenceButton icon={Route} label="Show" title="Path" name="path">
      It stops here.
    </EvidenceButton>,
  )
  const panel = () => screen.queryByRole("region", { name: "Path" })
  expect(panel()).toBeNull()
  await press("Show")
  expect(document.activeElement).toBe(panel())
  await press(t("dock>close"))
  expect([panel(), document.activeElement]).toEqual([
    null,
    screen.getByRole("button", { name: "Show", expanded: false }),
  ])
  await press("Show")
  act(() => settings.setState(({ coach }) => ({ coach: !coach })))
  expect(panel()).not.toBeNull()
  act(() => showTab("editor"))
  expect(panel()).toBeNull()
})
