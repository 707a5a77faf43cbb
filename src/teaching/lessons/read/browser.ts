import { urlOfTyped } from "../../../core/base/url.ts"
import type { StepPage } from "../contract.ts"
import { lineOf, type ReportProblem } from "./blocks.ts"
import { templateOf, type Markdown, type Node, type NodeOf } from "./markdown.ts"

/** Like `::diagram`, `::browser` belongs to the next step. */
export const isBrowserDirective = (node: Node): node is NodeOf<"leafDirective"> =>
  node.type === "leafDirective" && node.name === "browser"

export function readPage(node: NodeOf<"leafDirective">, source: Markdown, report: ReportProblem): StepPage {
  const { url: given, "auto-refresh": autoRefresh, close, ...unknown } = node.attributes ?? {}
  for (const name of Object.keys(unknown))
    report(lineOf(node), "is unknown; browser takes url, auto-refresh, close", name)
  if (close !== undefined && given === undefined) return { url: [], autoRefresh: false }
  const url = templateOf(given ?? "", source)
  if (url.every((part) => typeof part === "string") && urlOfTyped(given ?? "") === undefined)
    report(lineOf(node), "must be an address such as http://node-1:30080", "url")
  return { url, autoRefresh: autoRefresh !== undefined && autoRefresh !== "false" }
}
