import { formatTime, instantAt, parseInstant, type Instant } from "../../core/base/instant.ts"
import type { Micros } from "../../core/base/time.ts"
import { done } from "../../machine/shell/commands/contract.ts"
import type { Context, ProcessFacts } from "../../core/sim/types.ts"
import type { TerminalCommandContext, TerminalCommand } from "../../machine/terminal/machine.ts"
import { journalOf } from "../../kubernetes/kubelet/journal.ts"
import { clockText } from "./clock.ts"
import { pidOf, unitFileOf, unitsOf } from "../../machine/containers/host/units.ts"
import { exitErrorOf } from "./exit-error.ts"
import { oneshotUnits } from "./systemd/oneshots.ts"
import { serviceName } from "./systemd/unit.ts"
import { klogLine } from "../../machine/config/klog.ts"

interface Entry {
  readonly at: Micros
  readonly text: string
}

/** Short flags that are accepted and ignored, such as -e (jump to the end), -x (explanations) and -b (this boot). */
const ignoredFlags = "exbaq"

/**
 * The `journalctl` command. Prints the logs of the machine's services, with systemd's line for the last start or stop
 * of each. `-f` runs a shell loop that prints the new lines every second, using `--cursor-file`.
 */
export const journalctl: TerminalCommand = (args, here) => {
  const given = parseOptions(args)
  if (typeof given === "string") return done(1, "", `journalctl: ${given}\n`)
  const { units, lines, reverse, follows, cursor } = given
  if (follows)
    return {
      type: "script",
      text: `while true; do journalctl ${units.map((unit) => `-u ${unit}`).join(" ")} -n ${lines ?? 10} --cursor-file=${cursorFile(here)}; sleep 1; done`,
      parameters: ["bash"],
    }
  const [since, until] = [given.since, given.until].map((text) =>
    text === undefined ? undefined : timeOf(text, here.context),
  )
  const unread = [given.since, given.until].find((text, i) => text !== undefined && [since, until][i] === undefined)
  if (unread !== undefined) return done(1, "", `Failed to parse timestamp: ${unread}\n`)
  const from = cursor === undefined ? -1 : Number(here.files.read(cursor) ?? -1)
  const known = unitsOf(here.context).filter(({ name }) => units.length === 0 || units.includes(name))
  const oneshots = oneshotUnits(here.context)
    .map(({ name }) => serviceName(name))
    .filter((name) => units.length === 0 || units.includes(name))
  const all = [
    ...known.flatMap((unit) => entriesOf(unit, here.context)),
    ...oneshots.flatMap((name) => oneshotEntries(name, here.context)),
  ]
    .filter(({ at }) => at > from && at >= (since ?? 0) && at <= (until ?? at))
    .toSorted((a, b) => a.at - b.at)
  if (cursor !== undefined) here.files.write(cursor, String(here.context.now))
  // `-f` repeats this command every second. `-n` applies only to the first run, when there is no cursor yet. Later runs
  // print all new lines.
  const shown = lines === undefined || from >= 0 ? all : all.slice(Math.max(0, all.length - lines))
  if (shown.length === 0) return done(0, cursor === undefined ? "-- No entries --\n" : "")
  return done(0, (reverse ? shown.toReversed() : shown).map(({ text }) => `${text}\n`).join(""))
}

/** Each `journalctl -f` gets its own cursor file. */
const cursorFile = ({ context }: TerminalCommandContext): string => `/run/journal-cursor-${context.now}`

interface Options {
  readonly units: readonly string[]
  readonly lines: number | undefined
  readonly reverse: boolean
  readonly follows: boolean
  readonly cursor: string | undefined
  /** The unparsed values of -S and -U. */
  readonly since: string | undefined
  readonly until: string | undefined
}

/**
 * Parses a time as systemd does: "10 min ago", "-1h", "today", "12:03", "2026-01-01 12:03:00". Upstream:
 * systemd.time(7).
 */
function timeOf(text: string, { epochMicros, now }: Context): Micros | undefined {
  const sizes: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400, w: 604_800 }
  const ago = /^(?:-(\d+) ?([smhdw])[a-z]*|(\d+) ?([smhdw])[a-z]* ago)$/.exec(text.trim())
  if (ago) return Math.max(0, now - Number(ago[1] ?? ago[3]) * (sizes[ago[2] ?? ago[4] ?? ""] ?? 1) * 1e6) as Micros
  if (text === "now") return now
  const today = formatTime(instantAt(epochMicros as Instant, now)).slice(0, 10)
  const [, date = today, clock = "00:00", seconds = ":00"] = /^(\d{4}-\d\d-\d\d)?[ T]?(?:(\d\d:\d\d)(:\d\d)?)?$/.exec(
    text === "today" ? today : text.trim(),
  ) ?? [undefined, ""]
  const at = parseInstant(`${date}T${clock}${seconds}Z`)
  return at === undefined ? undefined : ((at - epochMicros) as Micros)
}

/** Parses the flags, including combined ones ("-xeu kubelet"). Returns an error message if they are invalid. */
function parseOptions(args: readonly string[]): Options | string {
  const units: string[] = []
  let options: Options = {
    units,
    lines: undefined,
    reverse: false,
    follows: false,
    cursor: undefined,
    since: undefined,
    until: undefined,
  }
  const words = args.flatMap((arg) =>
    /^--[\w-]+=/.test(arg) ? [arg.slice(0, arg.indexOf("=")), arg.slice(arg.indexOf("=") + 1)] : [arg],
  )
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const long: Readonly<Record<string, string>> = {
      "--unit": "u",
      "--lines": "n",
      "--follow": "f",
      "--reverse": "r",
      "--no-pager": "a",
      "--pager-end": "e",
      "--cursor-file": "c",
      "--since": "S",
      "--until": "U",
      "--boot": "b",
      "--quiet": "q",
      "--catalog": "x",
    }
    const letters = word.startsWith("--") ? long[word] : word.startsWith("-") ? word.slice(1) : undefined
    if (letters === undefined)
      return word.startsWith("-")
        ? `the option ${word} is not simulated`
        : `Failed to add match '${word}': Invalid argument`
    for (let i = 0; i < letters.length; i++) {
      const letter = letters.charAt(i)
      // The value either follows the letter directly or is the next argument.
      const value = (): string => {
        const rest = letters.slice(i + 1)
        i = letters.length
        return rest === "" ? (words.shift() ?? "") : rest
      }
      if (letter === "u") units.push(value().replace(/\.service$/, ""))
      else if (letter === "n") options = { ...options, lines: Number(value()) || 0 }
      else if (letter === "c") options = { ...options, cursor: value() }
      else if (letter === "S") options = { ...options, since: value() }
      else if (letter === "U") options = { ...options, until: value() }
      else if (letter === "f") options = { ...options, follows: true }
      else if (letter === "r") options = { ...options, reverse: true }
      else if (!ignoredFlags.includes(letter)) return `the option -${letter} is not simulated`
    }
  }
  return options
}

const entryOf = (context: Context, at: Micros, source: string, text: string): Entry => ({
  at,
  text: `${clockText("%b %d %T", context, at)} ${context.hostName} ${source}: ${text}`,
})

const oneshotEntries = (name: string, context: Context): readonly Entry[] =>
  journalOf(context.disk, name).map(({ at, level, text }) =>
    entryOf(context, at, level === "systemd" ? "systemd[1]" : name, text),
  )

function entriesOf(unit: ProcessFacts, context: Context): readonly Entry[] {
  if (unit.life === 0) return []
  const line = (at: Micros, source: string, text: string): Entry => entryOf(context, at, source, text)
  const own = journalOf(context.disk, unit.name).map(({ at, level, life, text }) => {
    if (level === "systemd") return line(at, "systemd[1]", text)
    const pid = pidOf({ ...unit, life })
    if (level === "plain") return line(at, `${unit.name}[${pid}]`, text)
    return line(at, `${unit.name}[${pid}]`, klogLine(level, instantAt(context.epochMicros as Instant, at), pid, text))
  })
  // A service that exited by itself has already logged its exit.
  const hasExited = !unit.stopped && exitErrorOf(context, unit) !== undefined
  const last = line(unit.since, "systemd[1]", lastOf(unit))
  return hasExited ? own : unit.condition === "ended" ? [...own, last] : [last, ...own]
}

/** systemd's line for a unit's last state change. Earlier ones are not kept. */
function lastOf({ name, condition, stopped }: ProcessFacts): string {
  const unit = `${name}.service - ${unitFileOf(name).description}`
  if (condition !== "ended") return `Started ${unit}.`
  return stopped ? `Stopped ${unit}.` : `${name}.service: Main process exited, code=killed, status=9/KILL`
}
