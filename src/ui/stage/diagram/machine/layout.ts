// The inside of machines. What runs is in one frame and the disk in another, with a wire from each process to its files.
// A wide pane has the processes above their files, and the machines side by side. A narrow one has them to the left.
import type { MachineDetail, MachinePart } from "../../../../worker/protocol/machine.ts"
import type { HostView } from "../../../../worker/protocol/protocol.ts"
import { isHealthy, machineFault, machineMarks } from "../cards/machine-cards.ts"
import { column, type Area } from "../layout/arrange.ts"
import { atEnd, icon, phrase, row, text, type Card, type Phrase } from "../layout/content.ts"
import { fold, foldingScales, level } from "../layout/density.ts"
import type { Drawing, Subject } from "../layout/layout.ts"
import type { Sheet } from "../layout/sheet.ts"
import { rowWidth } from "../layout/typeset.ts"
import { machineSentences } from "../machine-text.ts"
import { sentences } from "../scene.ts"
import { fileCard, processCard } from "./cards.ts"
import { callLinks, fileLinks } from "./links.ts"

export interface DrawnMachine extends MachineDetail {
  readonly host: HostView
}

/** The cards of a `MachinePart`. */
interface Cards {
  readonly processes: readonly Card[]
  readonly files: readonly Card[]
}

/** The place of the list from which the user chooses a machine. */
export const chooserId = "control:chooser"
const chooser = { width: 150, height: 26 }
/** Between two parts, and between the two frames. Each has room for an arrow. */
const partGap = 20
const frameGap = 20
/** A card with more text wraps it. */
const cardWidthMax = 420
const widthMax = 1200
/** A narrower frame has no room for a note beside its name. */
const notedWidthMin = 290

const diskId = (host: string): string => `${host}:disk`
const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0)
const paddingOf = ({ density }: Sheet): number => (density.level < level.tight ? 10 : 6)

export const machineSubject = (machines: readonly DrawnMachine[], hasChooser: boolean): Subject => ({
  key: machines.flatMap(({ name, parts }) => [name, ...parts.map(({ files }) => files.length)]).join(" "),
  load: sum(
    machines.flatMap(({ parts }) =>
      parts.flatMap(({ processes, files }) => [
        ...[...processes, ...files].map(({ lines }) => lines.length),
        ...processes.map(({ error }) => Number(error !== undefined)),
      ]),
    ),
  ),
  comfortableWidth: () => 720,
  // The settings of the processes go first, and then those of the files.
  scales: foldingScales.filter((scale) => (scale.fold ?? 0) <= fold.pods),
  draw(sheet) {
    const { margin } = sheet.density
    const width = Math.min(widthMax, sheet.pane.width)
    const area = { x: margin, y: margin + (hasChooser ? chooser.height + 6 : 0), width: width - 2 * margin }
    if (hasChooser) sheet.rects.set(chooserId, { x: margin, y: margin, ...chooser })
    const { bottom, isWide } = placeMachines(sheet, machines, area)
    const links = [...machines.flatMap((machine) => fileLinks(sheet, machine, isWide)), ...callLinks(machines)]
    return { width, height: bottom + margin, links } satisfies Drawing
  },
})

function cardsOf(sheet: Sheet, host: HostView, { processes, files }: MachinePart): Cards {
  return {
    processes: processes.map((process) => processCard(sheet, host, process, processes.length > 1)),
    files: files.map((file) => fileCard(sheet, host.name, file, processes[0]?.type === "kernel")),
  }
}

function headingsOf(sheet: Sheet, host: HostView, width: number): { readonly memory: Card; readonly disk: Card } {
  const { t, density } = sheet
  const note = (words: string): Phrase => atEnd(phrase(width >= notedWidthMin && text(words, "muted", density.small)))
  return {
    memory: {
      id: host.name,
      frame: "none",
      description: sentences(host.name, machineSentences(t, host)),
      disclosure: sheet.isInset ? "open" : undefined,
      rows: [row(phrase(text(host.name, "name", density.body)), machineFault(sheet, host), note(t("inside>memory")))],
    },
    disk: {
      id: diskId(host.name),
      frame: "none",
      rows: [row(phrase(icon("disk", 14), text(t("inside>disk"), "label", density.body)), note(t("inside>survives")))],
    },
  }
}

function placeMachines(
  sheet: Sheet,
  machines: readonly DrawnMachine[],
  area: Area,
): { bottom: number; isWide: boolean } {
  const gap = sheet.density.gap
  const cards = machines.map(({ host, parts }) => parts.map((part) => cardsOf(sheet, host, part)))
  const spacing = sum(cards.map((parts) => 2 * paddingOf(sheet) + (parts.length - 1) * partGap + gap)) - gap
  const widths = shareWidth(
    cards.flat().map((part) => partWidths(sheet, part)),
    area.width - spacing,
  )
  if (!widths) {
    let y = area.y - gap
    for (const [i, { host }] of machines.entries())
      y = placeInRows(sheet, host, cards[i] ?? [], { ...area, y: y + gap })
    return { bottom: y, isWide: false }
  }
  const remaining = [...widths]
  const columns = machines.map(({ host }, i) => ({
    host,
    parts: (cards[i] ?? []).map((part) => ({ ...part, width: remaining.shift() ?? 0 })),
  }))
  return { bottom: placeInColumns(sheet, columns, area), isWide: true }
}

/** The width at which only sentences wrap, and the width at which nothing does. */
interface Widths {
  readonly least: number
  readonly natural: number
}

const sentenceWidth = 150

function cardWidths(sheet: Sheet, card: Card): Widths {
  // A name or a path has no space at which it could wrap.
  const leastOf = (each: Phrase): number => {
    const canWrap = each.spans.some((span) => span.type === "text" && span.text.includes(" "))
    return Math.min(canWrap ? sentenceWidth : cardWidthMax, rowWidth([each]))
  }
  const widest = Math.max(...card.rows.flat().map(leastOf))
  const least = sheet.insetOf(card) + widest
  return { least, natural: Math.max(least, Math.min(cardWidthMax, sheet.naturalWidth(card))) }
}

function partWidths(sheet: Sheet, { processes, files }: Cards): Widths {
  const widthOf = (field: keyof Widths): number =>
    Math.max(
      ...processes.map((card) => cardWidths(sheet, card)[field]),
      sum(files.map((card) => cardWidths(sheet, card)[field] + sheet.density.cardGap)) - sheet.density.cardGap,
    )
  return { least: widthOf("least"), natural: widthOf("natural") }
}

/** Fills `total`, first by letting each item grow towards its natural width. Undefined if the items do not fit. */
function shareWidth(items: readonly Widths[], total: number): readonly number[] | undefined {
  const [least, natural] = [sum(items.map((each) => each.least)), sum(items.map((each) => each.natural))]
  if (least > total) return undefined
  if (natural <= total) return items.map((each) => Math.floor((each.natural * total) / natural))
  const share = (total - least) / (natural - least)
  return items.map((each) => Math.floor(each.least + (each.natural - each.least) * share))
}

interface Columns {
  readonly host: HostView
  readonly parts: readonly (Cards & { readonly width: number })[]
}

/** Returns the bottom edge. */
function placeInColumns(sheet: Sheet, machines: readonly Columns[], area: Area): number {
  const { cardGap, gap } = sheet.density
  const padding = paddingOf(sheet)
  const widthOf = ({ parts }: Columns): number => sum(parts.map(({ width }) => width + partGap)) - partGap
  const fileWidthsOf = ({ files, width }: Columns["parts"][number]): readonly number[] =>
    shareWidth(
      files.map((card) => cardWidths(sheet, card)),
      width - (files.length - 1) * cardGap,
    ) ?? files.map((card) => cardWidths(sheet, card).least)
  const parts = machines.flatMap((machine) => machine.parts)
  const tallest = (name: string, heights: readonly number[]): number => sheet.holdLoosely(name, Math.max(0, ...heights))
  const headingHeight = (frame: "memory" | "disk"): number =>
    tallest(
      frame,
      machines.map((machine) =>
        sheet.heightOf(headingsOf(sheet, machine.host, widthOf(machine))[frame], widthOf(machine)),
      ),
    )
  const stackHeight = ({ processes, width }: Columns["parts"][number]): number =>
    sheet.measure((scratch) => column(scratch, processes, { x: 0, y: 0, width }, cardGap))
  const processHeight = tallest("processes", parts.map(stackHeight))
  const fileHeight = tallest(
    "files",
    parts.flatMap((part) => part.files.map((card, i) => sheet.heightOf(card, fileWidthsOf(part)[i] ?? 0))),
  )
  const processTop = area.y + padding + headingHeight("memory") + cardGap
  const memoryBottom = processTop + processHeight + padding
  const diskTop = memoryBottom + frameGap
  const diskHeadingTop = diskTop + padding + fileHeight + cardGap
  const hasFiles = fileHeight > 0
  const bottom = hasFiles ? diskHeadingTop + headingHeight("disk") + padding : memoryBottom

  let left = area.x
  for (const machine of machines) {
    const { host } = machine
    const headings = headingsOf(sheet, host, widthOf(machine))
    const inner = { x: left + padding, width: widthOf(machine) }
    const outer = { x: left, width: inner.width + 2 * padding }
    sheet.place(headings.memory, { ...inner, y: area.y + padding }, host.name)
    let x = inner.x
    for (const part of machine.parts) {
      const [only] = part.processes.length === 1 ? part.processes : []
      if (only) sheet.place(only, { x, y: processTop, width: part.width, height: processHeight }, host.name)
      else
        column(
          sheet,
          part.processes,
          { x, y: processTop + processHeight - stackHeight(part), width: part.width },
          cardGap,
          host.name,
        )
      let fileX = x
      for (const [i, width] of fileWidthsOf(part).entries()) {
        sheet.place(
          part.files[i] as Card,
          { x: fileX, y: diskTop + padding, width, height: fileHeight },
          diskId(host.name),
        )
        fileX += width + cardGap
      }
      x += part.width + partGap
    }
    placeMemoryFrame(sheet, host, { ...outer, y: area.y, height: memoryBottom - area.y })
    if (hasFiles) {
      // Below the files, where no wire crosses it.
      sheet.place(headings.disk, { ...inner, y: diskHeadingTop }, diskId(host.name))
      sheet.group(diskId(host.name), { ...outer, y: diskTop, height: bottom - diskTop }, { frame: "group" })
    }
    left += outer.width + gap
  }
  return bottom
}

const placeMemoryFrame = (sheet: Sheet, host: HostView, rect: Area & { readonly height: number }): void =>
  sheet.group(host.name, rect, { frame: "group", marks: machineMarks(!isHealthy(host)) })

/** Returns the bottom edge. */
function placeInRows(sheet: Sheet, host: HostView, parts: readonly Cards[], area: Area): number {
  const { cardGap } = sheet.density
  const padding = paddingOf(sheet)
  const hasFiles = parts.some(({ files }) => files.length > 0)
  const memory = { x: area.x, width: hasFiles ? Math.floor((area.width - frameGap / 2) * 0.46) : area.width }
  const disk = { x: memory.x + memory.width + frameGap / 2, width: area.width - memory.width - frameGap / 2 }
  const inside = ({ x, width }: Omit<Area, "y">, y: number): Area => ({ x: x + padding, y, width: width - 2 * padding })
  const headings = headingsOf(sheet, host, memory.width)
  const headingHeight = Math.max(
    sheet.place(headings.memory, inside(memory, area.y + padding), host.name).height,
    hasFiles ? sheet.place(headings.disk, inside(disk, area.y + padding), diskId(host.name)).height : 0,
  )
  const gap = sheet.density.level < level.packed ? partGap : partGap / 2
  let y = area.y + padding + headingHeight + cardGap
  for (const { processes, files } of parts) {
    const height = column(sheet, files, inside(disk, y), cardGap, diskId(host.name))
    const [only] = processes.length === 1 ? processes : []
    const processHeight = only
      ? sheet.place(only, { ...inside(memory, y), height }, host.name).height
      : column(sheet, processes, inside(memory, y), cardGap, host.name)
    y += Math.max(height, processHeight) + gap
  }
  const frame = { y: area.y, height: y - gap + padding - area.y }
  placeMemoryFrame(sheet, host, { ...memory, ...frame })
  if (hasFiles) sheet.group(diskId(host.name), { ...disk, ...frame }, { frame: "group" })
  return frame.y + frame.height
}
