// Combines the Markdown of a translation, which has the words, with that of the original, which decides what happens.
import { lineOf, type ReportProblem } from "../read/blocks.ts"
import { templateOf, type Markdown, type Node, type NodeOf } from "../read/markdown.ts"

export type Directive = NodeOf<"containerDirective" | "leafDirective">

/** The attributes that say which directive is meant, and those that the reader sees. All others are inherited. */
export const namingAttributes: readonly string[] = ["id", "goal", "for"]
export const textAttributes: readonly string[] = ["title", "unit", "asks", "text"]

export const isDirective = (node: Node): node is Directive =>
  node.type === "containerDirective" || node.type === "leafDirective"

/** These directives have no text, so a translation leaves them out. */
export const isStaging = (node: Node): boolean =>
  isDirective(node) && ["diagram", "panels", "browser", "assert"].includes(node.name)

/** A directive, or the end of the file, and what stands before it. */
interface Section {
  readonly before: Node[]
  directive?: Directive
}

function sectionsOf(nodes: readonly Node[]): readonly Section[] {
  let current: Section = { before: [] }
  const sections = [current]
  for (const node of nodes)
    if (isDirective(node) && !isStaging(node)) {
      current.directive = node
      sections.push((current = { before: [] }))
    } else current.before.push(node)
  return sections
}

export interface Reporters {
  /** For what makes the translation unusable. */
  readonly report: ReportProblem
  readonly warn: ReportProblem
}

/** `translation` must have been read with the `values` of `original`. Undefined if their directives differ. */
export function mergeMarkdown(original: Markdown, translation: Markdown, reporters: Reporters): Markdown | undefined {
  const translated = sectionsOf(translation.root.children.filter((node) => !isStaging(node)))
  const lastLine = translation.root.position?.end.line ?? 1
  const children: Node[] = []
  for (const [i, { before, directive }] of sectionsOf(original.root.children).entries()) {
    const { before: words = [], directive: own } = translated[i] ?? {}
    const line = own ? lineOf(own) : lastLine
    if (!isSameDirective(directive, own)) {
      const place = directive ? `lesson.md:${lineOf(directive)} has` : "lesson.md has"
      return reporters.report(line, `${place} ${labelOf(directive)} next, but the translation has ${labelOf(own)}`)
    }
    const count = before.filter((node) => !isStaging(node)).length
    if (count !== words.length)
      reporters.warn(line, `paragraphs before ${labelOf(own)}: ${words.length} here, but ${count} in lesson.md`)
    inheritCode(
      [...before, ...(directive?.children ?? [])],
      [...words, ...(own?.children ?? [])],
      translation,
      line,
      reporters,
    )
    const rest = [...words]
    children.push(...before.flatMap((node) => (isStaging(node) ? [node] : rest.splice(0, 1))), ...rest)
    if (directive && own) children.push(withAttributes(directive, own))
  }
  return { ...translation, root: { ...translation.root, children } }
}

function isSameDirective(original: Directive | undefined, own: Directive | undefined): boolean {
  const agrees = (name: string): boolean => [undefined, original?.attributes?.[name]].includes(own?.attributes?.[name])
  return original?.name === own?.name && namingAttributes.every(agrees)
}

const labelOf = (node: Directive | undefined): string =>
  node
    ? [`:::${node.name}`, ...namingAttributes.flatMap((name) => node.attributes?.[name] ?? [])].join(" ")
    : "the end of the lesson"

function withAttributes(original: Directive, own: Directive): Directive {
  const texts = Object.entries(own.attributes ?? {}).filter(([name]) => textAttributes.includes(name))
  return { ...own, attributes: { ...original.attributes, ...Object.fromEntries(texts) } }
}

export const codeIn = (nodes: readonly Node[]): readonly NodeOf<"code">[] =>
  nodes.flatMap((node) => (node.type === "code" ? [node] : "children" in node ? codeIn(node.children) : []))

/** Fills the empty code blocks in place. One with text stays, so that its comments can be translated. */
function inheritCode(
  originals: readonly Node[],
  nodes: readonly Node[],
  source: Markdown,
  line: number,
  { report, warn }: Reporters,
): void {
  const [expected, found] = [codeIn(originals), codeIn(nodes)]
  if (expected.length !== found.length)
    return report(
      line,
      `code blocks in and before this step: ${found.length} here, but ${expected.length} in lesson.md. An empty block inherits its code`,
    )
  const withoutComments = (code: string): string => {
    const lines = code.split("\n").map((each) => each.replace(/(^|\s)(#|\/\/).*/, "").trimEnd())
    return JSON.stringify(templateOf(lines.filter((each) => each !== "").join("\n"), source))
  }
  for (const [i, block] of found.entries()) {
    const original = expected[i] ?? block
    const value = block.value.trim() === "" ? original.value : block.value
    if ((original.lang ?? "text") !== "text" && withoutComments(value) !== withoutComments(original.value))
      warn(lineOf(block), `the code differs from that at lesson.md:${lineOf(original)}. An empty block inherits it`)
    Object.assign(block, { lang: original.lang, meta: original.meta, value })
  }
}
