// Reads a Dockerfile into stages of instructions. Upstream: BuildKit's frontend/dockerfile/parser.
import { splitAssignment } from "../cli.ts"

export interface Instruction {
  /** In upper case. */
  readonly keyword: string
  /** The options before its arguments, such as `--from=build`. */
  readonly options: readonly (readonly [name: string, value: string])[]
  readonly args: string
  readonly heredocs: readonly Heredoc[]
  /** As it was written, on one line. */
  readonly text: string
  /** Its first and last line, counted from 1. */
  readonly lines: readonly [number, number]
}

export interface Heredoc {
  readonly name: string
  readonly text: string
  /** Whether variables in it are replaced, which quotes around its name prevent. */
  readonly expands: boolean
}

export interface Stage {
  readonly index: number
  /** In lower case. Empty without `AS`. */
  readonly name: string
  readonly from: Instruction
  readonly instructions: readonly Instruction[]
}

export interface Dockerfile {
  /** The ARG instructions before the first FROM. */
  readonly globals: readonly Instruction[]
  readonly stages: readonly Stage[]
}

/** A failure of a build, at the lines of an instruction. */
export class BuildError extends Error {
  readonly lines: Instruction["lines"] | undefined
  /** The exit code of a RUN instruction that failed. */
  readonly code: number | undefined

  constructor(message: string, at?: Pick<Instruction, "lines">, code?: number) {
    super(message)
    this.lines = at?.lines
    this.code = code
  }
}

const instructionsMax = 200
const charactersMax = 100_000
const keywords: ReadonlySet<string> = new Set(
  "ADD ARG CMD COPY ENTRYPOINT ENV EXPOSE FROM HEALTHCHECK LABEL MAINTAINER ONBUILD RUN SHELL STOPSIGNAL USER VOLUME WORKDIR".split(
    " ",
  ),
)
const optionsByKeyword: Readonly<Record<string, readonly string[]>> = {
  ADD: ["chown", "chmod", "link", "checksum", "exclude", "keep-git-dir"],
  COPY: ["from", "chown", "chmod", "link", "exclude", "parents"],
  FROM: ["platform"],
  HEALTHCHECK: ["interval", "timeout", "start-period", "start-interval", "retries"],
  RUN: ["mount", "network", "security"],
}

const parseError = (at: Pick<Instruction, "lines">, why: string): BuildError =>
  new BuildError(`dockerfile parse error on line ${at.lines[0]}: ${why}`, at)

const isBlank = (line: string): boolean => /^\s*(#|$)/.test(line)

function instructionsOf(source: string): readonly Instruction[] {
  if (source.length > charactersMax)
    throw new BuildError(`a Dockerfile of more than ${charactersMax} characters is not simulated`)
  const lines = source.replace(/^\uFEFF/, "").split(/\r?\n/)
  if (/^#\s*escape\s*=\s*`/i.test(source)) throw parseError({ lines: [1, 1] }, "the escape directive is not simulated")
  const instructions: Instruction[] = []
  for (let next = 0; next < lines.length;) {
    const first = ++next
    let text = (lines[first - 1] ?? "").trim()
    if (isBlank(text)) continue
    while (text.endsWith("\\")) {
      while (next < lines.length && isBlank(lines[next] ?? "")) next++
      text = text.slice(0, -1) + (lines[next++] ?? "").trimEnd()
    }
    const heredocs: Heredoc[] = []
    const markers = /^(RUN|COPY|ADD)\s/i.test(text) ? text.matchAll(/(?<=\s\d?)<<(-?)(["']?)([\w.]+)\2(?=\s|$)/g) : []
    for (const [, stripsTabs, quote, name = ""] of markers) {
      const rest = lines.slice(next).map((line) => (stripsTabs ? line.replace(/^\t+/, "") : line))
      const length = rest.indexOf(name)
      if (length < 0) throw parseError({ lines: [first, first] }, "unterminated heredoc")
      heredocs.push({ name, text: rest.slice(0, length).join("\n") + (length > 0 ? "\n" : ""), expands: !quote })
      next += length + 1
    }
    instructions.push(instructionOf(text.trim(), heredocs, [first, Math.min(next, lines.length)]))
    if (instructions.length > instructionsMax)
      throw new BuildError(`a Dockerfile of more than ${instructionsMax} instructions is not simulated`)
  }
  return instructions
}

function instructionOf(text: string, heredocs: readonly Heredoc[], lines: Instruction["lines"]): Instruction {
  const [word = ""] = text.split(/\s/, 1)
  const keyword = word.toUpperCase()
  if (!keywords.has(keyword)) throw parseError({ lines }, `unknown instruction: ${word}`)
  const options: [string, string][] = []
  let args = text.slice(word.length).trim()
  while (args.startsWith("--")) {
    const [option = ""] = args.split(/\s/, 1)
    const [name, value = "true"] = splitAssignment(option.slice(2))
    if (!optionsByKeyword[keyword]?.includes(name)) throw parseError({ lines }, `unknown flag: --${name}`)
    options.push([name, value])
    args = args.slice(option.length).trim()
  }
  if (args === "") throw parseError({ lines }, `${keyword} requires at least one argument`)
  return { keyword, options, args, heredocs, text, lines }
}

export function parseDockerfile(source: string): Dockerfile {
  const globals: Instruction[] = []
  const stages: (Stage & { readonly instructions: Instruction[] })[] = []
  const instructions = instructionsOf(source)
  if (instructions.length === 0) throw new BuildError("the Dockerfile cannot be empty")
  for (const instruction of instructions) {
    if (instruction.keyword === "FROM") {
      const words = instruction.args.split(/\s+/)
      if (words.length !== 1 && !(words.length === 3 && words[1]?.toUpperCase() === "AS"))
        throw parseError(instruction, "FROM requires either one or three arguments")
      stages.push({ index: stages.length, name: words[2]?.toLowerCase() ?? "", from: instruction, instructions: [] })
    } else if (stages.length > 0) stages.at(-1)?.instructions.push(instruction)
    else if (instruction.keyword === "ARG") globals.push(instruction)
    else throw new BuildError("no build stage in current context", instruction)
  }
  if (stages.length === 0) throw new BuildError("no build stage in current context")
  return { globals, stages }
}

/** The arguments in exec form, which is a JSON array of strings. Anything else is the shell form. */
export function execFormOf({ args }: Instruction): readonly string[] | undefined {
  try {
    const value: unknown = JSON.parse(args)
    return Array.isArray(value) && value.every((each) => typeof each === "string") ? value : undefined
  } catch {
    return undefined
  }
}

export const optionOf = ({ options }: Instruction, name: string): string | undefined =>
  options.findLast(([each]) => each === name)?.[1]
