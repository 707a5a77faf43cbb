import {
  calloutLengthMax,
  directionAttributes,
  mapDirection,
  readDirection,
} from "../../../world/scenarios/direction.ts"
import type { StepDirection } from "../contract.ts"
import { lineOf, type ReportProblem } from "./blocks.ts"
import { templateOf, type Markdown, type Node, type NodeOf } from "./markdown.ts"

type Directive = NodeOf<"containerDirective" | "leafDirective">

/** `::diagram` and `::callout` are not steps. They belong to the next step, so adding one keeps saved progress. */
export const isDirection = (node: Node): node is Directive =>
  (node.type === "leafDirective" || node.type === "containerDirective") &&
  (node.name === "diagram" || node.name === "callout")

/** Adds a `::diagram` or `::callout` directive to those that stand directly before it. */
export function withDirective(
  before: StepDirection | undefined,
  node: Directive,
  source: Markdown,
  report: ReportProblem,
): StepDirection {
  const line = lineOf(node)
  const attributes = new Map(Object.entries(node.attributes ?? {}).map(([name, value]) => [name, value ?? ""]))
  const known: readonly string[] = node.name === "callout" ? ["card", "text"] : directionAttributes
  for (const name of attributes.keys())
    if (!known.includes(name)) report(line, `is unknown; ${node.name} takes ${known.join(", ")}`, name)
  if (node.type === "containerDirective") report(line, `write ::${node.name}{…} on one line, with two colons`)
  if (node.name === "diagram") {
    const direction = readDirection(
      (name) => attributes.get(name),
      (name, message) => report(line, message, name),
    )
    return { ...before, ...mapDirection(direction, (text) => templateOf(text, source)) }
  }
  for (const name of known) if (!attributes.get(name)) report(line, "is missing", name)
  const [card, text] = [attributes.get("card") ?? "", attributes.get("text") ?? ""]
  if (text.length > calloutLengthMax) report(line, `can have at most ${calloutLengthMax} characters`, "text")
  const callout = { card: templateOf(card, source), text: templateOf(text, source) }
  return { ...before, callouts: [...(before?.callouts ?? []), callout] }
}
