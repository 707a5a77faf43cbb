// The `import` directive, which is replaced by a snippet or by files. https://coredns.io/plugins/import/
import { matches } from "../../../machine/shell/patterns.ts"
import { argumentError, corefilePath, linesOf, parseError, type Line } from "./syntax.ts"

/** The container's files. */
export interface ConfigFiles {
  readonly read: (path: string) => string | undefined
  readonly list: (directory: string) => readonly string[]
}

export interface Expanded {
  readonly lines: readonly Line[]
  /** The patterns that matched no file. */
  readonly unmatched: readonly string[]
}

/** It ends cycles. The real limit is 1,000, but each import here may add a whole file to every check for a reload. */
const importsMax = 100

/** Throws a `CorefileError` with CoreDNS's message. */
export function expandImports(text: string, files: ConfigFiles): Expanded {
  const pending = linesOf(text, corefilePath).toReversed()
  const lines: Line[] = []
  const unmatched: string[] = []
  const snippets = new Map<string, readonly Line[]>()
  let imports = 0
  for (let line = pending.pop(); line; line = pending.pop()) {
    const [first = "", ...args] = line.words
    const snippet = /^\((.+)\)$/.exec(first)?.[1]
    if (snippet !== undefined && args[0] === "{") {
      if (snippets.has(snippet))
        throw parseError(line.position, `redeclaration of previously declared snippet ${snippet}`)
      snippets.set(snippet, takeBlock({ ...line, words: args.slice(1) }, pending))
    } else if (first === "import") {
      const [pattern] = args
      if (pattern === undefined) throw argumentError({ name: first, args, options: [], line: line.position })
      if (args.length > 1) throw parseError(line.position, "Import takes only one argument (glob pattern or file)")
      if (++imports > importsMax)
        throw parseError(line.position, `more than ${importsMax} imports are not simulated: look for a cycle`)
      const imported = snippets.get(pattern) ?? linesOfFiles(pattern, line, files)
      if (!imported) unmatched.push(pattern)
      for (const each of imported?.toReversed() ?? []) pending.push(each)
    } else lines.push(line)
  }
  return { lines, unmatched }
}

/** Removes the lines of a block from the stack `pending`. `first` is what follows the opening brace on its line. */
function takeBlock(first: Line, pending: Line[]): readonly Line[] {
  const block: Line[] = []
  let depth = 1
  for (let line: Line | undefined = first; line; line = pending.pop()) {
    const { words } = line
    depth += words.filter((word) => word === "{").length - words.filter((word) => word === "}").length
    const kept = depth > 0 ? words : words.slice(0, -1)
    if (kept.length > 0) block.push({ ...line, words: kept })
    if (depth <= 0) return block
  }
  throw parseError(first.position, "Unexpected EOF")
}

const directoryOf = (path: string): string => path.slice(0, path.lastIndexOf("/"))

/** A relative pattern starts at the importing file. Undefined if a pattern with a wildcard matches nothing. */
function linesOfFiles(pattern: string, { path, position }: Line, files: ConfigFiles): readonly Line[] | undefined {
  const full = pattern.startsWith("/") ? pattern : `${directoryOf(path)}/${pattern.replace(/^\.\//, "")}`
  const directory = directoryOf(full)
  if (/[*?[]/.test(directory)) throw parseError(position, "a wildcard in the directory of an import is not simulated")
  const isGlob = /[*?[]/.test(full)
  const paths = isGlob
    ? files
        .list(directory)
        .map((name) => `${directory}/${name}`)
        .filter((each) => matches(full, each))
    : [full]
  const found = paths.flatMap((each) => {
    const text = files.read(each)
    return text === undefined ? [] : [linesOf(text, each)]
  })
  if (found.length === 0 && !isGlob) throw parseError(position, `File to import not found: ${pattern}`)
  return found.length === 0 ? undefined : found.flat()
}
