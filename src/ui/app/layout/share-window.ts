// Shares the window between the panes. Each tool gets what its content needs, and the picture gets the rest.
import type { PaneNeeds } from "../../view-state/pane-needs.ts"
import { isGuided, isTimelineOpen, shownTab, type PaneName, type Panes } from "../../view-state/panes.ts"
import type { Settings, SizedPane } from "../../view-state/settings.ts"
import type { Size } from "../../widgets/rect.ts"

/** "column": the sandbox's text column. "files": a column of full height. "covering": in the diagram's place. */
export type EditorPlace = "column" | "files" | "beside-diagram" | "covering"
export type BrowserPlace = "beside-diagram" | "beside-dock" | "below-editor"

export interface Shares {
  /** In pixels. */
  readonly sizes: Readonly<Record<SizedPane, number>>
  readonly editorPlace: EditorPlace
  readonly browserPlace: BrowserPlace
}

const headerHeight = 40
const timelineHeight = 44
/** A narrower window has no room for three columns. */
const wideMin = 1200
/** Three nodes in a row, with the names of their Pods. */
const pictureWidthMin = 480
const editor = {
  lineHeight: 18,
  columnWidth: 7.2,
  margins: 76,
  padding: 8,
  widthMin: 372,
  spareLines: 6,
  linesMin: 12,
  linesMax: 20,
}
const terminal = { rowHeight: 18, barsHeight: 44, rows: 10, emptyRows: 4 }
const browserMin = { width: 240, height: 200 }
const drawerHeightMin = 150

const clamp = (min: number, value: number, max: number): number => Math.round(Math.max(min, Math.min(max, value)))

function editorPlaceOf({ arrangement }: Panes, { width }: Size): EditorPlace {
  if (arrangement === "sandbox") return "column"
  if (width < wideMin) return "covering"
  // A project needs the full height both for its requirements and for its files.
  return arrangement === "project" ? "files" : "beside-diagram"
}

/** The terminal has rows to spare only while the picture does not need them. */
function dockHeightOf(panes: Panes, { height }: Size, needs: PaneNeeds): number {
  const { pictureHeight, figureHeight, isTerminalUsed } = needs
  // Troubleshooting is done in the terminal, and the sandbox gives one row to its timeline.
  const share = panes.arrangement === "scenario" ? 0.4 : panes.arrangement === "sandbox" ? 0.29 : 0.32
  const preferred = clamp(160, height * share, 400)
  const isEmpty = shownTab(panes, "dock") === "terminal" && !isTerminalUsed && !isGuided(panes)
  // A figure has a cluster of its own, and takes no commands.
  const least =
    terminal.barsHeight + terminal.rowHeight * (isEmpty || figureHeight > 0 ? terminal.emptyRows : terminal.rows)
  const room = height - headerHeight - (isTimelineOpen(panes) ? timelineHeight : 0) - (figureHeight || pictureHeight)
  return clamp(Math.min(least, preferred), room, preferred)
}

/** The inspector stands below the task, or below the sandbox's editor, which keeps its lines. */
function drawerHeightOf(panes: Panes, { height }: Size, needs: PaneNeeds): number {
  if (panes.arrangement !== "sandbox") return Math.round(height * 0.52)
  const editorHeight = needs.editor.barsHeight + editor.padding + editor.linesMin * editor.lineHeight
  const room = height - headerHeight - needs.noticeHeight - editorHeight
  return clamp(Math.min(drawerHeightMin, height * 0.2), height * (panes.isEditorEnlarged ? 0.2 : 0.58), room)
}

export function shareWindow(window: Size, panes: Panes & Pick<Settings, "hiddenPanes">, needs: PaneNeeds): Shares {
  const { width, height } = window
  const isOpen = (pane: PaneName): boolean => shownTab(panes, pane) !== undefined && !panes.hiddenPanes.includes(pane)
  const editorPlace = editorPlaceOf(panes, window)
  const columns = {
    reader: clamp(320, width * 0.32, 580),
    sandbox: clamp(380, width * 0.32, 580),
    brief: clamp(300, width * 0.24, 480),
  }
  const stageWidth =
    width - columns[editorPlace === "files" ? "brief" : editorPlace === "column" ? "sandbox" : "reader"]

  const { lines, columns: characters, barsHeight } = needs.editor
  const textWidth = editor.margins + characters * editor.columnWidth
  const editorWidthMax = Math.min(640, width * 0.32, stageWidth - pictureWidthMin)
  const editorWidth = clamp(editor.widthMin, textWidth, editorWidthMax)
  const textHeight = editor.lineHeight * clamp(editor.linesMin, lines + editor.spareLines, Infinity)
  const editorHeightMax = Math.max(barsHeight + editor.linesMax * editor.lineHeight, height * 0.6)

  const hasEditorBeside = isOpen("editor") && (editorPlace === "files" || editorPlace === "beside-diagram")
  const browserWidth = clamp(browserMin.width, width * (panes.arrangement === "project" ? 0.18 : 0.25), 500)
  // The Browser would lose its page in a move, so its place does not depend on the open file.
  const isCrowded =
    hasEditorBeside &&
    (editorPlace === "beside-diagram" || stageWidth - editorWidthMax - browserWidth < pictureWidthMin)
  return {
    editorPlace,
    browserPlace: !isCrowded ? "beside-diagram" : isOpen("dock") ? "beside-dock" : "below-editor",
    sizes: {
      ...columns,
      // An exam has no picture.
      files: panes.arrangement === "exam" ? clamp(300, width * 0.3, 600) : editorWidth,
      manifest: editorWidth,
      browser: browserWidth,
      site: clamp(
        browserMin.height,
        height - headerHeight - Math.min(editorHeightMax, barsHeight + textHeight),
        height / 2,
      ),
      editor: Math.round(height * 0.52),
      panel: drawerHeightOf(panes, window, needs),
      dock: dockHeightOf(panes, window, needs),
    },
  }
}

export interface PhoneShares {
  /** What the task leaves to the surface below it, where it can. */
  readonly stageHeight: number
  /** Whether the top of the watched site is shown below the diagram. */
  readonly hasPreview: boolean
  /** How many lanes the list of its responses may have. */
  readonly responseLanes: number
}

const phone = { pictureHeightMin: 220, tabsHeight: 36, previewHeight: 72, laneHeight: 16, lanesMargin: 13 }
const responseLanes = { min: 2, max: 7 }

/** On a phone, the site gives way to the picture first, then its responses, and then the task. `height` is that of the stage. */
export function sharePhone(height: number, { pictureHeight }: PaneNeeds): PhoneShares {
  const heightOf = (lanes: number): number => phone.lanesMargin + lanes * phone.laneHeight
  const spare = height - Math.max(phone.pictureHeightMin, pictureHeight)
  return {
    stageHeight: pictureHeight + phone.tabsHeight + heightOf(responseLanes.min),
    hasPreview: spare >= phone.previewHeight + heightOf(responseLanes.max),
    responseLanes: clamp(
      responseLanes.min,
      Math.floor((spare - phone.lanesMargin) / phone.laneHeight),
      responseLanes.max,
    ),
  }
}
