import type { Block } from "../contract.ts"
import { readMarkdown, findParseProblem } from "./markdown.ts"
import { blocksOf } from "./blocks.ts"

/** Reads a scenario's Markdown debrief. A block that lessons do not support, such as HTML, is kept as plain text. */
export function readDebrief(text: string): readonly Block[] {
  if (findParseProblem(text)) return [{ type: "paragraph", words: [text] }]
  const source = readMarkdown(text, {}, { hasValues: false })
  return source.root.children.flatMap((node): readonly Block[] => {
    const problems: string[] = []
    const blocks = blocksOf([node], source, (_, message) => void problems.push(message))
    if (problems.length === 0) return blocks
    return [{ type: "paragraph", words: [text.slice(node.position?.start.offset, node.position?.end.offset)] }]
  })
}
