import { expect, test } from "vitest"
import { initialNeeds, type PaneNeeds } from "../../view-state/pane-needs.ts"
import { initialPanes, withChoices, type Arrangement, type Tab } from "../../view-state/panes.ts"
import { sharePhone, shareWindow } from "./share-window.ts"

const laptop = { width: 1366, height: 700 }

const share = (arrangement: Arrangement, opened: readonly Tab[], needs: Partial<PaneNeeds> = {}, window = laptop) =>
  shareWindow(
    window,
    { ...withChoices(initialPanes(arrangement), { opened }), hiddenPanes: [] },
    { ...initialNeeds, ...needs },
  )

const yaml = (lines: number, columns = 30, barsHeight = 36) => ({ editor: { lines, columns, barsHeight } })
/** The lines that an editor has above a pane of this height. */
const linesAbove = (height: number, barsHeight = 36) => Math.floor((660 - height - barsHeight) / 18)

test("a lesson's editor is as large as its text, and the Browser stands below it, and not below the picture", () => {
  const [short, long] = [yaml(10), yaml(80, 200)].map((needs) => share("lesson", ["task-editor", "browser"], needs))
  expect([short!.browserPlace, linesAbove(short!.sizes.site), linesAbove(long!.sizes.site)]).toEqual([
    "below-editor",
    16,
    21,
  ])
  expect([short, long].map((each) => 1366 - each!.sizes.reader - each!.sizes.manifest)).toEqual([557, 492])
})

test("a project's Browser stands beside the picture only where that leaves it wide enough", () => {
  const placeIn = (window: typeof laptop) => share("project", ["editor", "browser"], yaml(40), window).browserPlace
  expect([placeIn(laptop), placeIn({ width: 1920, height: 1080 })]).toEqual(["beside-dock", "beside-diagram"])
})

test.each([
  ["an empty terminal keeps its rows while the picture fits", "scenario", { pictureHeight: 300 }, 280],
  ["gives the picture what it lacks", "scenario", { pictureHeight: 450 }, 210],
  ["keeps four rows", "scenario", { pictureHeight: 900 }, 116],
  ["keeps ten once it is used", "scenario", { pictureHeight: 900, isTerminalUsed: true }, 224],
  ["keeps ten if a step opened it", "lesson", { pictureHeight: 900 }, 224],
  ["gives a figure what it lacks", "lesson", { pictureHeight: 900, figureHeight: 480, isTerminalUsed: true }, 180],
] as const)("%s", (_, arrangement, needs, height) => {
  expect(share(arrangement, ["terminal"], needs).sizes.dock).toBe(height)
})

test("the sandbox's editor keeps twelve lines beside its messages, a notice and the inspector", () => {
  const { panel } = share("sandbox", ["details"], { ...yaml(40, 30, 130), noticeHeight: 60 }).sizes
  expect(linesAbove(panel + 60, 130)).toBe(12)
})

test("on a phone, the site gives way to the picture first, and then the list of its responses", () => {
  const shares = [0, 340, 420].map((pictureHeight) => sharePhone(480, { ...initialNeeds, pictureHeight }))
  expect(shares.map(({ hasPreview, responseLanes }) => [hasPreview, responseLanes])).toEqual([
    [true, 7],
    [false, 7],
    [false, 2],
  ])
})
