import { formatTime, instantAt, parseInstant, type Instant } from "../../core/base/instant.ts"
import type { Micros } from "../../core/base/time.ts"
import { done, failed } from "../../machine/shell/commands/contract.ts"
import type { Context, ProcessFacts } from "../../core/sim/types.ts"
import type { TerminalCommandContext, TerminalCommand } from "../../machine/terminal/machine.ts"
import { journalOf } from "../../machine/containers/host/journal.ts"
import { bootIdOf } from "../../machine/containers/host/boots.ts"
import { clockText } from "../../machine/containers/host/clock.ts"
import { pidOf, unitFileOf, unitsOf } from "../../machine/containers/host/units.ts"
import { exitErrorOf } from "./exit-error.ts"
import { oneshotUnits } from "./systemd/oneshots.ts"
import { serviceName } from "./systemd/unit.ts"
import { klogLine } from "../../machine/config/klog.ts"
import { parseOptions, type OptionSpec } from "../../machine/shell/commands/options.ts"
import { quoted } from "../../machine/shell/quote.ts"
import { isUnprivileged } from "../../machine/shell/permissions.ts"

interface Entry {
  readonly at: Micros
  readonly boots: number
  /** The time, the host and the process. */
  readonly prefix: string
  readonly text: string
}

const spec: OptionSpec = {
  flags: "fqr",
  valued: "bunoSU",
  long: {
    boot: "b",
    unit: "u",
    lines: "n",
    follow: "f",
    quiet: "q",
    reverse: "r",
    output: "o",
    since: "S",
    until: "U",
    "cursor-file": "=",
    "list-boots": "",
  },
  // There is no pager and no message catalog, and lines are never shortened.
  noEffect: {
    flags: "aelx",
    long: { all: "a", "pager-end": "e", full: "l", catalog: "x", "no-pager": "" },
  },
}

/** Only root and these groups may read the system's journal. */
const otherUsersHint = `Hint: You are currently not seeing messages from other users and the system.
      Users in groups 'adm', 'systemd-journal' can see all messages.
      Pass -q to turn off this notice.
`

const defaultLines = "10"

/** The value of -n is optional. */
const withLineCount = (args: readonly string[]): readonly string[] =>
  args.flatMap((word, i) =>
    /^(-[aeflqrx]*n|--lines)$/.test(word) && (args[i + 1] ?? "-").startsWith("-") ? [word, defaultLines] : word,
  )

/** So is that of -b. */
const withBootOffset = (args: readonly string[]): readonly string[] =>
  args.flatMap((word, i) =>
    /^(-[aeflqrx]*b|--boot)$/.test(word) && !/^(all|[-+]?\d+|[\da-f]{32})$/.test(args[i + 1] ?? "")
      ? [word, "0"]
      : word,
  )

const journalIdOf = ({ hostName }: Context, boots: number): string => bootIdOf({ hostName, boots }).replaceAll("-", "")

/** By its ID or offset: 0 is the current boot, -1 the one before it, and 1 the first. Undefined if there was no such boot. */
function bootAt(text: string, context: Context): number | undefined {
  const { boots, bootTimes } = context
  const byId = (): number => bootTimes.findIndex((_, index) => journalIdOf(context, index + 1) === text) + 1
  const boot = text.length === 32 ? byId() : Number(text) > 0 ? Number(text) : boots + Number(text)
  return boot >= 1 && boot <= boots ? boot : undefined
}

function bootList(context: Context, entries: readonly Entry[]): string {
  const time = (at: Micros): string => clockText("%a %F %T UTC", context, at)
  const rows = context.bootTimes.map((start, index) => {
    const last = entries.findLast(({ boots }) => boots === index + 1)?.at ?? start
    return `${String(index + 1 - context.boots).padStart(3)} ${journalIdOf(context, index + 1)} ${time(start)} ${time(last)}\n`
  })
  return `IDX ${"BOOT ID".padEnd(32)} ${"FIRST ENTRY".padEnd(27)} LAST ENTRY\n${rows.join("")}`
}

/**
 * The `journalctl` command. Prints the logs of the machine's services, with systemd's line for the last start or stop
 * of each. `-f` runs a shell loop that prints the new lines every second, using `--cursor-file`.
 */
export const journalctl: TerminalCommand = (args, here) => {
  const options = parseOptions("journalctl", withLineCount(withBootOffset(args)), spec)
  if ("type" in options) return { ...options, code: 1 }
  const {
    has,
    value,
    values,
    rest: [match],
  } = options
  if (match !== undefined)
    return failed(
      "journalctl",
      /^\/|=/.test(match) ? "matches are not simulated: use -u" : `Failed to add match '${match}': Invalid argument`,
    )
  const [units, cursor, format = "short"] = [values("u").map(serviceName), value("cursor-file"), value("o")]
  const lines = value("n") ?? (has("f") && !has("S") ? defaultLines : "all")
  if (!/^(all|\+?\d+)$/.test(lines)) return done(1, "", `Failed to parse --lines='${lines}'.\n`)
  if (format !== "short" && format !== "cat")
    return failed("journalctl", `the output format ${format} is not simulated`)
  const times = [value("S"), value("U")]
  const [since, until] = times.map((text) => (text === undefined ? undefined : timeOf(text, here.context)))
  const unread = times.find((text, i) => text !== undefined && [since, until][i] === undefined)
  if (unread !== undefined) return done(1, "", `Failed to parse timestamp: ${unread}\n`)
  const offset = value("b") ?? "all"
  if (!/^(all|[-+]?\d+|[\da-f]{32})$/.test(offset)) return done(1, "", `Failed to parse boot descriptor '${offset}'\n`)
  const boot = offset === "all" ? offset : bootAt(offset, here.context)
  if (boot === undefined) return done(1, "", `No journal boot entry found for the specified boot (${offset}).\n`)
  if (has("f")) {
    const filters = ["b", "u", "o", "S", "U"].flatMap((letter) =>
      values(letter).flatMap((text) => [`-${letter}`, text]),
    )
    const poll = quoted(["journalctl", ...filters, "-qn", lines, "--cursor-file", cursorFile(here)])
    return { type: "script", text: `while true; do ${poll}; sleep 1; done`, parameters: ["bash"] }
  }
  if (isUnprivileged(here)) return has("q") ? done(0) : done(0, "-- No entries --\n", otherUsersHint)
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
    .filter(({ boots }) => boot === "all" || boots === boot)
    .toSorted((a, b) => a.at - b.at)
  if (has("list-boots")) return done(0, bootList(here.context, all))
  if (cursor !== undefined) here.files.write(cursor, String(here.context.now))
  // `-f` repeats this command every second. `-n` applies only to the first run, when there is no cursor yet. Later runs
  // print all new lines.
  const shown = from >= 0 ? all : limited(all, lines)
  if (shown.length === 0) return done(0, has("q") ? "" : "-- No entries --\n")
  const lineOf = ({ prefix, text, boots }: Entry, index: number, list: readonly Entry[]): string => {
    if (format === "cat") return `${text}\n`
    const isNewBoot = !has("q") && boots !== (list[index - 1]?.boots ?? boots)
    return `${isNewBoot ? `-- Boot ${journalIdOf(here.context, boots)} --\n` : ""}${prefix}${text}\n`
  }
  return done(0, (has("r") ? shown.toReversed() : shown).map(lineOf).join(""))
}

/** "5" selects the newest five entries, and "+5" the oldest. */
function limited(entries: readonly Entry[], lines: string): readonly Entry[] {
  if (lines === "all") return entries
  return lines.startsWith("+")
    ? entries.slice(0, Number(lines))
    : entries.slice(Math.max(0, entries.length - Number(lines)))
}

/** Each `journalctl -f` gets its own cursor file. */
const cursorFile = ({ context }: TerminalCommandContext): string => `/run/journal-cursor-${context.now}`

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

const entryOf = (
  context: Context,
  { at, boots }: Pick<Entry, "at" | "boots">,
  source: string,
  text: string,
): Entry => ({
  at,
  boots,
  prefix: `${clockText("%b %d %T", context, at)} ${context.hostName} ${source}: `,
  text,
})

const oneshotEntries = (name: string, context: Context): readonly Entry[] =>
  journalOf(context.disk, name).map(({ level, text, ...when }) =>
    entryOf(context, when, level === "systemd" ? "systemd[1]" : name, text),
  )

function entriesOf(unit: ProcessFacts, context: Context): readonly Entry[] {
  if (unit.life === 0) return []
  const own = journalOf(context.disk, unit.name).map(({ level, life, text, ...when }) => {
    if (level === "systemd") return entryOf(context, when, "systemd[1]", text)
    const pid = pidOf({ ...unit, life })
    if (level === "plain") return entryOf(context, when, `${unit.name}[${pid}]`, text)
    return entryOf(
      context,
      when,
      `${unit.name}[${pid}]`,
      klogLine(level, instantAt(context.epochMicros as Instant, when.at), pid, text),
    )
  })
  // A service that exited by itself has already logged its exit.
  const hasExited = !unit.stopped && exitErrorOf(context, unit) !== undefined
  const last = entryOf(context, { at: unit.since, boots: context.boots }, "systemd[1]", lastOf(unit))
  return hasExited ? own : unit.condition === "ended" ? [...own, last] : [last, ...own]
}

/** systemd's line for a unit's last state change. Earlier ones are not kept. */
function lastOf({ name, condition, stopped }: ProcessFacts): string {
  const unit = `${name}.service - ${unitFileOf(name).description}`
  if (condition !== "ended") return `Started ${unit}.`
  return stopped ? `Stopped ${unit}.` : `${name}.service: Main process exited, code=killed, status=9/KILL`
}
