import { done } from "../../shell/commands/contract.ts"
import type { TerminalCommand } from "../machine.ts"
import { quoted } from "../../shell/quote.ts"

/** `watch` runs a command repeatedly, clearing the screen each time. */
export const watch: TerminalCommand = (args, { context }) => {
  const { values, rest, seconds } = watched(args)
  const other = Object.keys(values).find((letter) => !"nt".includes(letter))
  if (other !== undefined) return done(1, "", `watch: the option -${other} is not simulated\n`)
  if (rest.length === 0) return done(1, "", "Usage:\n watch [options] command\n")
  return {
    type: "script",
    text: watchScript(rest.join(" "), seconds, "t" in values, context.hostName),
    parameters: ["bash"],
  }
}

function watched(args: readonly string[]): {
  readonly values: Readonly<Record<string, string>>
  readonly rest: readonly string[]
  readonly seconds: number
} {
  const values: Record<string, string> = {}
  let at = 0
  for (; at < args.length && (args[at] ?? "").startsWith("-"); at++) {
    const arg = args[at] as string
    if (/^(-n|--interval)/.test(arg)) values["n"] = arg.replace(/^(-n|--interval=?)/, "") || (args[++at] ?? "2")
    else values[arg === "--no-title" ? "t" : arg.slice(1)] = ""
  }
  return { values, rest: args.slice(at), seconds: Math.max(0.1, Number(values["n"] ?? 2) || 2) }
}

/** The screen width. */
const columns = 80

function watchScript(command: string, seconds: number, untitled: boolean, host: string): string {
  const lead = `Every ${seconds.toFixed(1)}s: ${command}`
  const gap = " ".repeat(Math.max(1, columns - lead.length - `${host}: Thu Jan  1 12:00:00 UTC 2026`.length))
  const header = untitled ? "" : `echo ${quoted([lead + gap])}"${host}: $(date)"; echo; `
  return `while true; do __said=$({ ${command}\n} 2>&1); clear; ${header}echo "$__said"; sleep ${seconds}; done`
}
