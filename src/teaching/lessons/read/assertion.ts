import type { Assertion } from "../contract.ts"
import { lineOf, type ReportProblem } from "./blocks.ts"
import type { Node, NodeOf } from "./markdown.ts"

/** Like `::diagram`, `::assert` belongs to the next step. */
export const isAssertDirective = (node: Node): node is NodeOf<"leafDirective"> =>
  node.type === "leafDirective" && node.name === "assert"

export function readAssertions(node: NodeOf<"leafDirective">, report: ReportProblem): readonly Assertion[] {
  const line = lineOf(node)
  const { that, always, ...unknown } = node.attributes ?? {}
  for (const name of Object.keys(unknown)) report(line, "is unknown; assert takes that, always", name)
  if (!that && !always) report(line, "an assertion needs a condition in that or always")
  return [
    ...(that ? [{ expression: that, isLasting: false, line }] : []),
    ...(always ? [{ expression: always, isLasting: true, line }] : []),
  ]
}
