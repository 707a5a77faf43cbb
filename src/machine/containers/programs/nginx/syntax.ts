// The syntax of nginx's configuration files: directives, blocks and includes.
import { memoised } from "../../../../core/base/memo.ts"
import { whyUnreadable } from "../../../shell/permissions.ts"
import type { FileSystem } from "../../files/filesystem.ts"
import { withErrno } from "../servers/data-directory.ts"

export interface Directive {
  readonly name: string
  readonly args: readonly string[]
  /** "/etc/nginx/nginx.conf:12". */
  readonly place: string
  readonly block?: readonly Directive[]
}

/** Its message is what nginx prints after "[emerg]". */
export class ConfigurationError extends Error {}

export function reject(message: string, place: string): never {
  throw new ConfigurationError(place === "" ? message : `${message} in ${place}`)
}

const nestingMax = 20
const includesMax = 200
const escapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", '"': '"', "'": "'", "\\": "\\" }
const unescape = (text: string): string => text.replaceAll(/\\(.)/gs, (all, letter: string) => escapes[letter] ?? all)

/** White space, a comment, punctuation, a quoted string or a word. */
const token = /\s+|#.*|([;{}])|"((?:[^"\\]|\\[^])*)"|'((?:[^'\\]|\\[^])*)'|((?!["'])(?:\$\{|\\[^]|[^\s;{])+)|[^]/g

export function parseDirectives(text: string, file: string): readonly Directive[] {
  const open: Directive[][] = [[]]
  let words: string[] = []
  let line = 1
  const place = (): string => (file === "" ? "command line" : `${file}:${line}`)
  for (const [all, mark, double, single, bare] of text.matchAll(token)) {
    line += all.split("\n").length - 1
    const word = double ?? single ?? bare
    if (word !== undefined) words.push(unescape(word))
    else if (/^["']/.test(all)) reject('unexpected end of file, expecting ";" or "}"', place())
    if (mark === undefined) continue
    const [name, ...args] = words
    words = []
    if (mark === "}" ? name !== undefined || open.length === 1 : name === undefined)
      reject(`unexpected "${mark}"`, place())
    if (name === undefined) open.pop()
    else if (mark === ";") open.at(-1)?.push({ name, args, place: place() })
    else {
      const block: Directive[] = []
      open.at(-1)?.push({ name, args, place: place(), block })
      if (open.push(block) > nestingMax) reject("blocks nested this deeply are not simulated", place())
    }
  }
  if (words.length > 0) reject('unexpected end of file, expecting ";" or "}"', place())
  if (open.length > 1) reject('unexpected end of file, expecting "}"', place())
  return open[0] ?? []
}

/** Takes a path and a text, separated by a NUL character. The replicas of a workload all read the same files. */
const parsedFile = memoised(
  (pathAndText) => {
    const separator = pathAndText.indexOf("\0")
    return parseDirectives(pathAndText.slice(separator + 1), pathAndText.slice(0, separator))
  },
  100,
  20_000,
)

/** The directives of a file, with each `include` replaced by what it includes, and the files that were read. */
export function readDirectives(
  files: FileSystem,
  mainFile: string,
): { readonly directives: readonly Directive[]; readonly paths: readonly string[] } {
  const paths: string[] = []
  const read = (path: string, from: string): readonly Directive[] => {
    if (paths.push(path) > includesMax) reject(`more than ${includesMax} included files are not simulated`, from)
    if (files.isDirectory(path)) reject(`pread() "${path}" failed (21: Is a directory)`, from)
    const text = files.read(path) ?? reject(`open() "${path}" failed (${withErrno(whyUnreadable(files, path))})`, from)
    return expand(parsedFile(`${path}\0${text}`))
  }
  const expand = (directives: readonly Directive[]): readonly Directive[] =>
    directives.flatMap((directive) => {
      const { name, args, place, block } = directive
      if (block) return [{ ...directive, block: expand(block) }]
      if (name !== "include") return [directive]
      if (args.length !== 1) reject('invalid number of arguments in "include" directive', place)
      return matching(files, mainFile, args[0] ?? "").flatMap((path) => read(path, place))
    })
  return { directives: read(mainFile, ""), paths }
}

/**
 * The files that an include path matches. It may have one "*" in its last component, and is relative to the main file.
 */
function matching(files: FileSystem, mainFile: string, pattern: string): readonly string[] {
  const path = pattern.startsWith("/") ? pattern : mainFile.replace(/[^/]*$/, () => pattern)
  const [, directory, prefix = "", suffix = ""] = /^(.*)\/([^/*]*)\*([^/*]*)$/.exec(path) ?? []
  if (directory === undefined) return [path]
  return files
    .list(directory)
    .filter((name) => !name.startsWith(".") && name.startsWith(prefix) && name.endsWith(suffix))
    .map((name) => `${directory}/${name}`)
}
