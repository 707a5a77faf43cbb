// ps, pgrep, pidof and pstree. Resource usage is not simulated and is shown as a dash.
import {
  commOf,
  hostProcesses,
  inodeOf,
  namespaceTypes,
  type HostProcess,
} from "../../../machine/containers/host/processes.ts"
import { initPid } from "../../../machine/containers/host/pids.ts"
import { done, failed } from "../../../machine/shell/commands/contract.ts"
import { withOptions } from "../../../machine/shell/commands/options.ts"
import { compiled } from "../../../machine/shell/commands/patterns.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { TerminalCommand, TerminalCommandContext } from "../../../machine/terminal/machine.ts"
import { clockText } from "../clock.ts"
import { aligned, commandLineOf, userNameOf, type Column } from "./listing.ts"

interface Field extends Column {
  /** `indent` draws the process's place in a tree. */
  readonly value: (process: HostProcess, context: Context, indent: string) => string | number
}

const unknown = (head: string, width: number): Field => ({ head, width, isRight: true, value: () => "-" })
const number = (head: string, value: Field["value"]): Field => ({ head, width: 7, isRight: true, value })
const started = (head: string): Field => ({ head, value: ({ since }, context) => clockText("%H:%M", context, since) })
const command = (head: string, text: (process: HostProcess) => string): Field => ({
  head,
  value: (process, _, indent) => indent + text(process),
})

const fields: Readonly<Record<string, Field>> = {
  "%cpu": unknown("%CPU", 4),
  "%mem": unknown("%MEM", 4),
  args: command("COMMAND", commandLineOf),
  c: unknown("C", 2),
  cgroup: { head: "CGROUP", value: ({ cgroup }) => `0::${cgroup}` },
  cmd: command("CMD", commandLineOf),
  comm: command("COMMAND", commOf),
  command: command("COMMAND", commandLineOf),
  pid: number("PID", ({ pid }) => pid),
  ppid: number("PPID", ({ parent }) => parent),
  rss: unknown("RSS", 5),
  start_time: started("START"),
  stat: { head: "STAT", value: ({ isFrozen }) => (isFrozen ? "T" : "S") },
  stime: started("STIME"),
  time: unknown("TIME", 8),
  tty: { head: "TTY", width: 8, value: () => "?" },
  ucmd: command("CMD", commOf),
  uid: number("UID", ({ uid }) => uid),
  user: { head: "USER", width: 8, value: userNameOf },
  vsz: unknown("VSZ", 6),
  ...Object.fromEntries(
    namespaceTypes.map((type) => [`${type}ns`, number(`${type.toUpperCase()}NS`, (process) => inodeOf(process, type))]),
  ),
}

const formats = {
  plain: "pid,tty,time,ucmd",
  full: "user=UID,pid,ppid,c,stime,tty,time,cmd",
  user: "user,pid,%cpu,%mem,vsz,rss,tty,stat,start_time,time,args",
}

const psOptions = {
  flags: "AeaxfFwHu",
  valued: "opC",
  long: { forest: "", "no-headers": "", pid: "p", ppid: "=", format: "o" },
}

/** In options without a dash, `f` draws the tree. A number selects a process. */
const withDashes = (args: readonly string[]): readonly string[] =>
  args.flatMap((word, i) => {
    if (/^(-?\w*o|-\w*[pC]|--p?pid|--format)$/.test(args[i - 1] ?? "")) return word
    if (/^\d+$/.test(word)) return ["-p", word]
    if (!/^[auxwfe]+o?$/.test(word)) return word
    return [...(word.includes("f") ? ["--forest"] : []), `-x${word.replaceAll("f", "")}`]
  })

const listProcesses = withOptions("ps", psOptions, ({ has, values, rest }, { context }: TerminalCommandContext) => {
  if (rest.length > 0) return failed("ps", `${rest.join(" ")} is not simulated`)
  const listed = (name: string): readonly string[] => values(name).flatMap((value) => value.split(/[, ]/))
  const isFull = has("f") || has("F")
  const format = has("o") ? listed("o") : formats[has("u") ? "user" : isFull ? "full" : "plain"].split(",")
  const missing = format.find((entry) => !Object.hasOwn(fields, entry.replace(/=.*/, "")))
  if (missing !== undefined)
    return failed("ps", `the field ${missing} is not simulated; use ${Object.keys(fields).join(", ")}`)
  const columns = format.map((entry) => {
    const [name = "", head] = entry.split("=")
    return { ...(fields[name] as Field), ...(head !== undefined && { head }) }
  })
  const selected = hostProcesses(context).filter(
    (process) =>
      !["p", "ppid", "C"].some(has) ||
      listed("p").includes(String(process.pid)) ||
      listed("ppid").includes(String(process.parent)) ||
      listed("C").some((name) => name.slice(0, 15) === commOf(process)),
  )
  const entries = has("forest") || has("H") ? asForest(selected) : selected.map((process) => ({ process, indent: "" }))
  const rows = entries.map(({ process, indent }) => columns.map(({ value }) => String(value(process, context, indent))))
  const hasHeader = !has("no-headers") && columns.some(({ head }) => head !== "")
  return done(selected.length > 0 ? 0 : 1, aligned(columns, rows, hasHeader))
})

/** The children of systemd are not indented, so the tree has two levels. */
function asForest(
  processes: readonly HostProcess[],
): readonly { readonly process: HostProcess; readonly indent: string }[] {
  const isTop = ({ parent }: HostProcess): boolean => parent === initPid || !processes.some(({ pid }) => pid === parent)
  return processes
    .filter(isTop)
    .flatMap((top) => [
      { process: top, indent: "" },
      ...processes
        .filter((each) => each.parent === top.pid && !isTop(each))
        .map((process) => ({ process, indent: " \\_ " })),
    ])
}

const pgrep: TerminalCommand = withOptions(
  "pgrep",
  { flags: "aflnox", valued: "P" },
  ({ has, value, rest: [pattern] }, { context }: TerminalCommandContext) => {
    if (pattern === undefined && !has("P")) return failed("pgrep", "no matching criteria specified", 2)
    const expression = compiled(has("x") ? `^(${pattern})$` : (pattern ?? ""), 0)
    if (!expression) return failed("pgrep", "regex error", 2)
    const matching = hostProcesses(context)
      .filter((process) => expression.matcher((has("f") ? commandLineOf : commOf)(process)).find())
      .filter(({ parent }) => !has("P") || String(parent) === value("P"))
    const found = has("n") ? matching.slice(-1) : has("o") ? matching.slice(0, 1) : matching
    const detail = (process: HostProcess): string =>
      has("a") ? ` ${commandLineOf(process)}` : has("l") ? ` ${commOf(process)}` : ""
    return done(found.length > 0 ? 0 : 1, found.map((process) => `${process.pid}${detail(process)}\n`).join(""))
  },
)

const pidof: TerminalCommand = withOptions(
  "pidof",
  { flags: "s" },
  ({ has, rest }, { context }: TerminalCommandContext) => {
    const found = hostProcesses(context).filter((process) => rest.some((name) => name.slice(0, 15) === commOf(process)))
    const pids = found.map(({ pid }) => pid).toReversed()
    return pids.length > 0 ? done(0, `${pids.slice(0, has("s") ? 1 : undefined).join(" ")}\n`) : done(1)
  },
)

const pstree: TerminalCommand = withOptions(
  "pstree",
  { flags: "apTl" },
  ({ has, rest }, { context }: TerminalCommandContext) => {
    const all = hostProcesses(context)
    const draw = (process: HostProcess, lead: string, indent: string): string => {
      const children = all.filter(({ parent }) => parent === process.pid)
      const words = [commOf(process) + (has("p") ? `,${process.pid}` : ""), ...(has("a") ? process.argv.slice(1) : [])]
      const below = children.map((child) =>
        child === children.at(-1)
          ? draw(child, `${indent}  └─`, `${indent}    `)
          : draw(child, `${indent}  ├─`, `${indent}  │ `),
      )
      return `${lead}${words.join(" ").replaceAll("\n", " ")}\n${below.join("")}`
    }
    const top = all.find(({ pid }) => pid === Number(rest[0] ?? initPid))
    return top ? done(0, draw(top, "", "")) : done(1)
  },
)

export const listingCommands: Readonly<Record<string, TerminalCommand>> = {
  pgrep,
  pidof,
  ps: (args, ctx) => listProcesses(withDashes(args), ctx),
  pstree,
}
