import { maskTexts } from "../../../cluster/engine/connection.ts"

/** Serialises an image for other people, with dots in place of passwords and the values of Secrets. */
export async function markupOf(svg: SVGElement): Promise<string> {
  const walker = document.createTreeWalker(svg, NodeFilter.SHOW_TEXT)
  const nodes: Text[] = []
  while (walker.nextNode())
    if (walker.currentNode.parentElement?.localName !== "style") nodes.push(walker.currentNode as Text)
  const masked = await maskTexts(nodes.map(({ data }) => data))
  if (!masked) throw new Error("the image could not be checked for passwords")
  for (const [i, node] of nodes.entries()) node.data = masked[i] ?? ""
  return new XMLSerializer().serializeToString(svg)
}
