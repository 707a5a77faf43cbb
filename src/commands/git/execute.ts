// Runs a git command line synchronously. A command that needs the editor or the server is undone, and runs again from
// the start with the answer. So it never acts on files as they were before a wait, and Ctrl-C leaves nothing half done.
import { nearest } from "../../core/base/spelling.ts"
import { fatal, GitError, notSimulated } from "../../core/git/errors.ts"
import type { GitRequest } from "../../core/git/protocol.ts"
import type { FileSystem } from "../../machine/shell/commands/contract.ts"
import { absolute, normalizePath } from "../../machine/shell/index.ts"
import type { EditorChoice } from "../../machine/shell/terminal.ts"
import { editorNamed } from "../../machine/terminal/editors.ts"
import { helpOf, parseArguments } from "./arguments.ts"
import { asLines, type ServerAnswer, type Session } from "./command.ts"
import { canonicalKey, type Setting } from "./repository/config-file.ts"
import { Config } from "./repository/config.ts"
import { findRoot, Repository } from "./repository/repository.ts"
import { Transaction, WriteError } from "./repository/transaction.ts"
import { subcommands, subcommandsNotSimulated } from "./subcommands/index.ts"
import type { DraftDating } from "../../core/git/drafts.ts"

export interface Invocation extends Pick<
  Session,
  "directory" | "env" | "seconds" | "stdin" | "readsTerminal" | "writesTerminal"
> {
  readonly argv: readonly string[]
  /** The answers so far, by the keys of their questions. */
  readonly edited: Readonly<Record<string, string>>
  readonly responses: Readonly<Record<string, ServerAnswer>>
}

interface Output {
  readonly stream: "stdout" | "stderr"
  readonly text: string
}

export type Question = { readonly key: string } & (
  | { readonly type: "edit"; readonly name: string; readonly text: string; readonly editor: EditorChoice }
  | { readonly type: "request"; readonly request: GitRequest }
)

export type Step = Question | { readonly type: "exit"; readonly code: number; readonly output: readonly Output[] }

class Unanswered extends Error {
  readonly question: Question

  constructor(question: Question) {
    super(question.key)
    this.question = question
  }
}

const outputMax = 5_000_000

export function execute(system: FileSystem, invocation: Invocation, date: DraftDating): Step {
  const files = new Transaction(system)
  const output: Output[] = []
  let length = 0
  const write = (stream: Output["stream"], text: string): void => {
    length += text.length
    if (length > outputMax) throw fatal(`Orrery's limit is ${outputMax} characters of output`)
    const earlier = output.at(-1)?.stream === stream ? output.pop() : undefined
    output.push({ stream, text: (earlier?.text ?? "") + text })
  }
  try {
    return { type: "exit", code: run(files, invocation, date, write), output }
  } catch (error) {
    const isUndone = error instanceof Unanswered || error instanceof WriteError
    if (isUndone) files.undo()
    if (error instanceof Unanswered) return error.question
    if (!(error instanceof GitError)) throw error
    const message: Output = { stream: "stderr", text: `${error.message}\n` }
    return { type: "exit", code: error.exitCode, output: isUndone ? [message] : [...output, message] }
  }
}

function run(
  files: Transaction,
  invocation: Invocation,
  date: DraftDating,
  write: (stream: Output["stream"], text: string) => void,
): number {
  const { words, directory, overrides } = readGlobalOptions(files.system, invocation)
  const { env, edited, responses } = invocation
  const root = findRoot(files.system, directory)
  const config = new Config(files, env["HOME"] ?? "/", root, overrides)
  const [name = "--help", ...rest] = expandAlias(config, words)
  const printed = (text: string): number => {
    write("stdout", text)
    return words.length === 0 ? 1 : 0
  }
  if (["--help", "-h"].includes(name)) return printed(overview())
  if (["--version", "-v", "version"].includes(name)) return printed("git version 2.39.5 (simulated by Orrery)\n")
  const command = subcommands.find((each) => each.name === name)
  if (!command) throw unknownCommand(name)
  const args = parseArguments(command, rest)
  if (args.has("help")) return printed(helpOf(command))

  const repository = root === undefined ? undefined : new Repository(files, root, config)
  const isQuiet = args.has("quiet")
  const hadDirectory = files.isDirectory(directory)
  let edits = 0
  const session: Session = {
    ...invocation,
    date,
    files,
    directory,
    config,
    get repository() {
      if (!repository) throw fatal("not a git repository (or any of the parent directories): .git")
      return repository
    },
    print: (text) => write("stdout", text),
    warn: (text) => write("stderr", text),
    report: (text) => write("stdout", isQuiet ? "" : text),
    progress: (text) => write("stderr", isQuiet ? "" : text),
    edit(program, file, text) {
      const editor = editorNamed(program, { env, files: files.system })
      if (!editor.program) write("stderr", `the editor ${program} is not simulated: using the built-in editor\n`)
      return answerTo({ type: "edit", key: String(edits++), name: file, text, editor }, edited)
    },
    ask(request) {
      const key = JSON.stringify([request.type, request.repository, request.type === "push" && request.updates])
      return answerTo({ type: "request", key, request }, responses)
    },
  }
  try {
    return command.run(session, args) ?? 0
  } finally {
    // A command that fails may have got part of the way, as a pull that cannot merge has.
    repository?.save()
    // Git removes the directories that it empties, except the current one.
    if (hadDirectory && files.read(directory) === undefined) files.makeDirectory(directory)
  }
}

function answerTo<Answer>(question: Question, answers: Readonly<Record<string, Answer>>): Answer {
  const answer = answers[question.key]
  if (answer === undefined) throw new Unanswered(question)
  return answer
}

function readGlobalOptions(
  system: FileSystem,
  { argv, env, directory: start }: Invocation,
): { readonly words: readonly string[]; readonly directory: string; readonly overrides: readonly Setting[] } {
  const variable = ["GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"].find((name) => env[name])
  if (variable) throw notSimulated(variable, "Use git -C DIRECTORY")
  const words = [...argv]
  const overrides: Setting[] = []
  let directory = start
  while (["-C", "-c", "--no-pager", "-P"].includes(words[0] ?? "")) {
    const flag = words.shift()
    if (flag === "-c") {
      const [key = "", value = "true"] = (words.shift() ?? "").split(/=(.*)/s)
      overrides.push([canonicalKey(key), value])
    } else if (flag === "-C") {
      const path = words.shift() || "."
      directory = normalizePath(absolute(directory, path))
      if (!system.isDirectory(directory)) throw fatal(`cannot change to '${path}': No such file or directory`)
    }
  }
  return { words: words[0] === "help" ? [...words.slice(1), "--help"] : words, directory, overrides }
}

function expandAlias(config: Config, words: readonly string[]): readonly string[] {
  const [name, ...rest] = words
  const alias = subcommands.some((each) => each.name === name) ? undefined : config.get(`alias.${name}`)
  if (alias === undefined) return words
  if (alias.startsWith("!")) throw notSimulated("an alias that runs a shell command")
  const expanded = alias.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []
  return [...expanded.map((word) => word.replaceAll(/"([^"]*)"|'([^']*)'/g, "$1$2")), ...rest]
}

function unknownCommand(name: string): GitError {
  const advice = subcommandsNotSimulated.get(name)
  if (advice || name.startsWith("-")) return notSimulated(`git ${name}`, advice)
  const similar = nearest(
    name,
    subcommands.map((each) => each.name),
  )
  const suggestion = similar ? `\n\nThe most similar command is\n\t${similar}` : ""
  return new GitError(`git: '${name}' is not a git command. See 'git --help'.${suggestion}`)
}

function overview(): string {
  const rows = subcommands.map(({ name, summary }) => name.padEnd(11) + summary)
  return `usage: git [-C <path>] [-c <name>=<value>] <command> [<args>]

The commands that Orrery simulates:
${asLines(rows, "   ")}
See 'git <command> --help' for a command's options.
`
}
