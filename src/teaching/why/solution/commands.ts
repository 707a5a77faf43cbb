// Compares the learner's commands with the model solution's, for results that no object or file shows, such as an image.
import { isIncomplete } from "../../../machine/shell/index.ts"
import type { ShellCommand } from "../../../world/scenarios/script/fields.ts"
import { overlap } from "./blend.ts"

/** A word without its quotes, and where it is in the text. */
interface Word {
  readonly value: string
  readonly start: number
  readonly end: number
}

interface Call {
  /** The program and its subcommands: "kubectl rollout undo". */
  readonly head: string
  readonly args: readonly Word[]
  /** The index of the text that it is in, and where it ends there. */
  readonly source: number
  readonly end: number
}

const wordOrOperator = /(?:'[^']*'|"(?:\\.|[^"\\])*"|\$\([^()]*\)|\\.|[^\s'"\\;&|<>()])+|\d?>>?&?|[\n;&|<()]/gs
const hereDocument = /(<<-?\s*['"]?(\w+)['"]?[^\n]*\n)([^]*?\n\s*\2(?=\n|$))/g
const blanks = (text: string): string => " ".repeat(text.length)

/** The simple commands of a script, also those that `ssh` runs. */
function commandsIn(script: string, offset = 0): readonly (readonly Word[])[] {
  const text = script
    .replaceAll(hereDocument, (_, opening: string, __, body: string) => opening + blanks(body))
    .replaceAll(/\\\n|(?<=^|\s)#.*/g, blanks)
  const commands: Word[][] = [[]]
  let isRedirected = false
  for (const { 0: raw, index } of text.matchAll(wordOrOperator)) {
    if (/^[\n;&|()]$/.test(raw)) commands.push([])
    const isOperator = /^([\n;&|<()]|\d?>>?&?)$/.test(raw)
    const start = offset + index
    if (!isOperator && !isRedirected && !/^\d$/.test(text[index + 1] === ">" ? raw : ""))
      commands.at(-1)?.push({ value: raw.replaceAll(/['"]/g, ""), start, end: start + raw.length })
    isRedirected = /[<>]/.test(raw) && isOperator
  }
  return commands.flatMap((words) => {
    const [program, , remote, more] = words
    if (program?.value !== "ssh" || !remote) return [words]
    const isQuoted = !more && /^['"]/.test(text.slice(remote.start - offset))
    const inner = text.slice(remote.start - offset + 1, remote.end - offset - 1)
    return isQuoted ? commandsIn(inner, remote.start + 1) : [words.slice(2)]
  })
}

const hasSubcommands = /^(kubectl|helm|docker|podman|crictl|kubeadm|systemctl|etcd[cu]tl|apt(-get|-mark)?|openssl|git)$/
const hasMoreSubcommands =
  /^(kubectl (rollout|set|create|certificate|config|top)|kubeadm (certs|upgrade|token)|etcd.tl (snapshot|member)|helm repo)$/

function callOf(all: readonly Word[], source: number): Call | undefined {
  const [program, ...args] = all.slice(all.findIndex(({ value }) => !/^(sudo|do|then|\w+=.*)$/s.test(value)))
  if (!program || program.value.includes("=")) return undefined
  let head = program.value === "k" ? "kubectl" : program.value
  while (hasSubcommands.test(head) || hasMoreSubcommands.test(head)) {
    const index = args.findIndex(({ value }, i) => /^[a-z][\w-]*$/.test(value) && args[i - 1]?.value !== "-n")
    if (index < 0) break
    head += ` ${args.splice(index, 1)[0]?.value}`
  }
  return { head, args: args.flatMap(splitFlag), source, end: all.at(-1)?.end ?? 0 }
}

/** `--flag=value` is the same as `--flag value`. */
function splitFlag(word: Word): readonly Word[] {
  const [flag] = /^--?[\w-]+(?==)/.exec(word.value) ?? []
  if (flag === undefined) return [word]
  return [
    { value: flag, start: word.start, end: word.start + flag.length },
    { value: word.value.slice(flag.length + 1), start: word.start + flag.length + 1, end: word.end },
  ]
}

const callsIn = (texts: readonly string[]): readonly Call[] =>
  texts.flatMap((text, source) => commandsIn(text).flatMap((words) => callOf(words, source) ?? []))

/** An argument of one of the learner's commands that is not as in the model solution. */
export interface ArgumentChange {
  readonly head: string
  /** The flag whose value it is, or "". */
  readonly flag: string
  /** One is "" if that command lacks the argument. */
  readonly own: string
  readonly model: string
  /** The part of the learner's text that `replacement` replaces. */
  readonly source: number
  readonly start: number
  readonly end: number
  readonly replacement: string
}

/** What these write is compared in place of their arguments, or they change nothing. */
const isPlain = (head: string): boolean =>
  /^(cd|cat|echo|printf|sed|tee|sleep|mkdir|export|set|for|done|true|kubectl (patch|apply|replace|wait|rollout status|config use-context))$/.test(
    head,
  )

const valuesOf = ({ args }: Call): readonly string[] => args.map(({ value }) => value)

/** `texts` are what the learner has entered, in order. */
export function argumentChanges(
  texts: readonly string[],
  solution: readonly ShellCommand[],
): readonly ArgumentChange[] {
  return changesOfCalls(texts, solution, (head) => !isPlain(head))
}

/** The flags that change how a manifest or a patch is applied, such as `--server-side`, and that the learner lacks. */
export const missingFlags = (texts: readonly string[], solution: readonly ShellCommand[]): readonly ArgumentChange[] =>
  changesOfCalls(texts, solution, (head) => /^kubectl (patch|apply|replace)$/.test(head)).filter(
    ({ own, model }) => own === "" && /^--(?!type|patch|filename)/.test(model),
  )

function changesOfCalls(
  texts: readonly string[],
  solution: readonly ShellCommand[],
  isCompared: (head: string) => boolean,
): readonly ArgumentChange[] {
  const scripts = solution.map(({ line }) => line)
  const [own, model] = [callsIn(texts), callsIn(scripts).filter(({ head }) => isCompared(head))]
  // Of equally similar commands, the learner's last one counts.
  const pairs = model
    .flatMap((theirs) => own.filter(({ head }) => head === theirs.head).map((mine) => ({ mine, theirs })))
    .toReversed()
    .toSorted((a, b) => overlap(valuesOf(b.mine), valuesOf(b.theirs)) - overlap(valuesOf(a.mine), valuesOf(a.theirs)))
  const used = new Set<Call>()
  return pairs.flatMap(({ mine, theirs }) => {
    if (used.has(mine) || used.has(theirs)) return []
    used.add(mine).add(theirs)
    return changesBetween(mine, theirs, texts[mine.source] ?? "", scripts[theirs.source] ?? "")
  })
}

/** The files to which the learner has sent output, in place of those that the model solution writes. */
export function redirectChanges(
  texts: readonly string[],
  solution: readonly ShellCommand[],
): readonly ArgumentChange[] {
  const [own, model] = [targetsIn(texts), targetsIn(solution.map(({ line }) => line))]
  const [mine, theirs] = [targetsOnlyIn(own, model).at(-1), targetsOnlyIn(model, own)[0]]
  if (!mine || !theirs) return []
  const { value, ...place } = mine
  return [{ head: ">", flag: "", own: value, model: theirs.value, replacement: theirs.value, ...place }]
}

type Target = Word & Pick<Call, "source">

const targetsIn = (texts: readonly string[]): readonly Target[] =>
  texts.flatMap((text, source) =>
    [...text.matchAll(/(?<= >>? ?)(?!\/dev\/)[\w~./-]+/g)].map(({ 0: value, index }) => ({
      value,
      source,
      start: index,
      end: index + value.length,
    })),
  )

const targetsOnlyIn = (targets: readonly Target[], others: readonly Target[]): readonly Target[] =>
  targets.filter(({ value }) => !others.some((other) => other.value === value))

/** Arguments that the other command lacks: a flag with its value, or one word, which may be the value of `flag`. */
interface Surplus {
  readonly flag: string
  readonly isFlag: boolean
  readonly start: number
  end: number
}

function surplusOf({ args }: Call, other: Call): readonly Surplus[] {
  const remaining = [...valuesOf(other)]
  const found: Surplus[] = []
  for (const [i, { value, start, end }] of args.entries()) {
    const before = args[i - 1]
    const flag = before?.value.startsWith("-") && before.value !== "--" ? before.value : ""
    const latest = found.at(-1)
    const isAttached = start === (before?.end ?? 0) + 1 && !remaining.includes(value)
    if (latest?.isFlag && latest.end === before?.end && flag !== "" && !value.startsWith("-") && isAttached)
      latest.end = end
    else if (remaining.includes(value)) remaining.splice(remaining.indexOf(value), 1)
    else if (value.startsWith("-")) found.push({ flag: value, isFlag: true, start, end })
    else found.push({ flag, isFlag: false, start, end })
  }
  return found
}

function changesBetween(mine: Call, theirs: Call, ownText: string, modelText: string): readonly ArgumentChange[] {
  const { head, source } = mine
  const missing = [...surplusOf(theirs, mine)]
  const changed = surplusOf(mine, theirs).map(({ flag, isFlag, start, end }): ArgumentChange => {
    const index = isFlag ? -1 : missing.findIndex((each) => !each.isFlag && each.flag === flag)
    const [partner] = index < 0 ? [] : missing.splice(index, 1)
    const model = partner ? modelText.slice(partner.start, partner.end) : ""
    return { head, flag, own: ownText.slice(start, end), model, source, start, end, replacement: model }
  })
  const added = missing.map(({ flag, isFlag, start, end }): ArgumentChange => {
    const model = modelText.slice(start, end)
    // A flag goes before the command that a container is to run.
    const takesCommand = isFlag && /^(docker|podman) run$/.test(head)
    const next = takesCommand ? mine.args[0] : isFlag ? mine.args.find(({ value }) => value === "--") : undefined
    const at = next?.start ?? mine.end
    return { head, flag, own: "", model, source, start: at, end: at, replacement: next ? `${model} ` : ` ${model}` }
  })
  // A variable of the model solution means nothing in the learner's shell.
  return [...changed, ...added].filter(({ model }) => !/\$\{?[a-z]/.test(model))
}

export const withArguments = (text: string, changes: readonly ArgumentChange[]): string =>
  changes
    .toSorted((a, b) => b.start - a.start)
    .reduce((result, { start, end, replacement }) => result.slice(0, start) + replacement + result.slice(end), text)

/** One command of the model solution. */
export interface Step {
  readonly head: string
  /** The command, after those that set its directory and variables. */
  readonly commands: readonly ShellCommand[]
  /** Whether the learner has run it, or the same program and subcommand with other arguments. */
  readonly entered: "same" | "similar" | "never"
  /** A later command of its pipeline, which the learner has left out, with its flags. */
  readonly skipped: string | undefined
}

/** The lines of a script. A here-document or a quotation stays with its line, and `a && b` is two. */
function statementsIn(script: string): readonly string[] {
  const joined = (parts: readonly string[], separator: string): readonly string[] =>
    parts.reduce<string[]>((whole, part) => {
      const last = whole.at(-1)
      return last !== undefined && isIncomplete(last)
        ? [...whole.slice(0, -1), last + separator + part]
        : [...whole, part]
    }, [])
  return joined(script.trimEnd().split("\n"), "\n").flatMap((line) => joined(line.split(" && "), " && "))
}

export function stepsOf(solution: readonly ShellCommand[], texts: readonly string[]): readonly Step[] {
  const own = callsIn(texts)
  return solution.flatMap((command) => {
    const lines = statementsIn(command.line)
    return lines.flatMap((line, i): readonly Step[] => {
      const [call, ...later] = callsIn([line])
      if (!call) return []
      const similar = own.filter(({ head }) => head === call.head)
      const isSame = similar.some((each) => surplusOf(each, call).length + surplusOf(call, each).length === 0)
      const preparation = lines.slice(0, i).filter((each) => /^(cd |export |\w+=)/.test(each))
      const commands = [...preparation, line].map((each) => ({ ...command, line: each }))
      const entered = isSame ? "same" : similar.length > 0 ? "similar" : "never"
      const skipped = isSame ? later.find((each) => !own.some(({ head }) => head === each.head)) : undefined
      return [
        {
          head: call.head,
          commands,
          entered,
          skipped: skipped && [skipped.head, ...valuesOf(skipped).filter((value) => value.startsWith("-"))].join(" "),
        },
      ]
    })
  })
}

export const lineOf = ({ commands }: Step): string => commands.at(-1)?.line ?? ""

/** Whether a step makes something of files on the laptop. */
export const readsFiles = (step: Step): boolean =>
  /^(docker|podman) build$/.test(step.head) ||
  (/^(kubectl|helm) /.test(step.head) && / -[fk] [^-]|^helm .* [~.]\//.test(lineOf(step)))

/** Whether its name says what it does, unlike that of `sed` or `kubectl patch`. */
export const isTelling = (step: Step): boolean =>
  (!isPlain(step.head) && !/^(kubectl (get|logs|top \w+)|jq|grep|cp|mv|rm)$/.test(step.head)) ||
  (readsFiles(step) && step.entered !== "similar")
