import { done } from "../shell/commands/contract.ts"
import type { Context, ProcessFacts } from "../sim/types.ts"
import type { TerminalCommand } from "../terminal/machine.ts"
import { clockText } from "./clock.ts"
import { commandOf, pidOf, runningOn } from "./processes.ts"

/** An output format: its header and its row for a process. Resource usage is not simulated and is shown as a dash. */
interface Listing {
  readonly head: string
  readonly row: (process: ProcessFacts, context: Context) => string
}

const pid = (number: number): string => String(number).padStart(7)
const started = ({ since }: ProcessFacts, context: Context): string => clockText("%H:%M", context, since)

const plain: Listing = {
  head: "    PID TTY          TIME CMD",
  row: (process, context) =>
    `${pid(pidOf(process))} ?               - ${(commandOf(process, context).split(" ")[0] ?? "").replace(/^.*\//, "").slice(0, 15)}`,
}

const full: Listing = {
  head: "UID          PID    PPID  C STIME TTY          TIME CMD",
  row: (process, context) =>
    `root     ${pid(pidOf(process))} ${pid(parentOf(process, context))}  - ${started(process, context)} ?               - ${commandOf(process, context)}`,
}

const withUsage: Listing = {
  head: "USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND",
  row: (process, context) =>
    `root     ${pid(pidOf(process))}    -    -      -     - ?        ${process.condition === "hung" ? "T   " : "S   "} ${started(process, context)}      - ${commandOf(process, context)}`,
}

const listings: Readonly<Record<string, Listing>> = {
  "": plain,
  "-e": plain,
  "-A": plain,
  "-ef": full,
  "-eF": full,
  "-f": full,
  aux: withUsage,
  "-aux": withUsage,
  auxw: withUsage,
  auxww: withUsage,
  "-efww": full,
  ax: plain,
}

/** Lists the machine's processes. */
export const ps: TerminalCommand = (args, { context }) => {
  const options = args.join(" ")
  const listing = Object.hasOwn(listings, options) ? listings[options] : undefined
  if (!listing) return done(1, "", `ps: ${options} is not simulated; use ps -ef or ps aux\n`)
  return done(
    0,
    [listing.head, ...runningOn(context).map((process) => listing.row(process, context))]
      .map((line) => `${line}\n`)
      .join(""),
  )
}

function parentOf({ parent }: ProcessFacts, { processes }: Context): number {
  const starter = processes.find(({ id }) => id === parent)
  return starter ? pidOf(starter) : 1
}
