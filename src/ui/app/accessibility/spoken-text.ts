import { speechText as t } from "../../widgets/speech-text.ts"
import { isRendered } from "../../platform/is-rendered.ts"

/** Elements whose changes a screen reader speaks politely. An alert is left to it. */
export const liveRegion = "output, [role=status], [aria-live=polite], [data-spoken], [data-spoken-changes]"

const neverSpoken = "[role=timer], [aria-hidden=true], textarea, select, svg, [data-unspoken]"
const spokenSeparately = `${liveRegion}, [role=alert], [aria-live=off]`

/** A button in a sentence, such as a glossary term, is part of it. Others are controls. */
const isControl = (element: Element): boolean => element.matches("button") && !element.closest("p, li, td, label")

/** A cell is named after its column, so the row of headers is not read. */
function cellText(cell: HTMLTableCellElement, text: string): string {
  if (cell.closest("thead")) return ""
  const column = cell.closest("table")?.tHead?.rows[0]?.cells[cell.cellIndex]?.textContent
  return `${column ? `${column}: ` : ""}${text.replaceAll("\n", " ")}, `
}

/** An element's text as it would be read out, in lines. Live regions inside it speak for themselves. */
export const spokenLines = (root: Element): readonly string[] =>
  linesWithout(root, `${neverSpoken}, ${spokenSeparately}`)

/** Like {@link spokenLines}, but with the text of the live regions. */
export const allSpokenLines = (root: Element): readonly string[] => linesWithout(root, neverSpoken)

function linesWithout(root: Element, unspoken: string): readonly string[] {
  const textOf = (node: Node): string => {
    if (!(node instanceof Element)) return node.nodeType === Node.TEXT_NODE ? (node.textContent ?? "") : ""
    const { display } = getComputedStyle(node)
    const isHidden = display !== "contents" && !isRendered(node)
    if (isHidden || (node !== root && (node.matches(unspoken) || isControl(node)))) return ""
    const text = [...node.childNodes].map(textOf).join("")
    if (node instanceof HTMLTableCellElement) return cellText(node, text)
    const radio = node.matches("label") ? node.querySelector<HTMLInputElement>("[type=radio]") : null
    // Without this, a wrong choice would sound like a statement.
    if (radio) return `\n${t(radio.checked ? "mode>selectedChoice" : "mode>choice", { text: text.trim() })}\n`
    return display.startsWith("inline") || display === "contents" ? text : `\n${text}\n`
  }
  return textOf(root)
    .split("\n")
    .map((line) => line.replaceAll(/\s+/g, " ").trim().replace(/,$/, ""))
    .filter((line) => line !== "")
}

/** Joins lines, so that a voice pauses after each. */
export const asSpeech = (lines: readonly string[]): string =>
  lines.map((line) => (/[.:?!]$/.test(line) ? line : `${line}.`)).join(" ")
