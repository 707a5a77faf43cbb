import { unreachable } from "../base/assert.ts"
import { millis } from "../base/time.ts"
import { done, type Done } from "../shell/commands/contract.ts"
import { actorId, disabledKey, type Body, type Context, type ProcessFacts } from "../sim/types.ts"
import type { Here, TerminalCommand } from "../terminal/machine.ts"
import { agoText, clockText } from "./clock.ts"
import { commandOf, exitErrorOf, pidOf, unitFileOf, unitsOf } from "./processes.ts"
import { ignoredSettingsNote } from "./runtime-commands.ts"
import { daemonReload, loadedUnitFiles, needsDaemonReload, unitFilesOnDisk } from "../config/systemd.ts"

/** The duration of a systemd job. */
const jobMicros = millis(50)

const verbs = [
  "status",
  "start",
  "stop",
  "restart",
  "enable",
  "disable",
  "is-active",
  "is-enabled",
  "list-units",
  "cat",
  "daemon-reload",
] as const
type Verb = (typeof verbs)[number]
type UnitVerb = Exclude<Verb, "list-units" | "daemon-reload">

/** The accepted flags. Except for --now, they affect only how output is displayed. */
const taken: readonly string[] = [
  "--no-pager",
  "-l",
  "--full",
  "-q",
  "--quiet",
  "--type=service",
  "--all",
  "-a",
  "--now",
]

/** Starts, stops and shows the machine's systemd services. */
export const systemctl: TerminalCommand = (args, here) => {
  const other = args.find((arg) => arg.startsWith("-") && !taken.includes(arg))
  if (other !== undefined) return done(1, "", `systemctl: the option ${other} is not simulated\n`)
  const [verb = "list-units", ...names] = args.filter((arg) => !arg.startsWith("-"))
  if (!verbs.some((known) => known === verb))
    return done(1, "", `systemctl: the command ${verb} is not simulated; supported commands: ${verbs.join(", ")}\n`)
  if (verb === "list-units") return listed(here.context)
  if (verb === "daemon-reload") {
    daemonReload(here.context)
    return done(0)
  }
  if (names.length === 0) return done(1, "", "Too few arguments.\n")
  const otherType = names.find((name) => /\.(socket|timer|target|mount|path|slice)$/.test(name))
  if (otherType !== undefined)
    return done(1, "", `systemctl: ${otherType}: units other than services are not simulated\n`)
  const did = names.map((name) => one(verb as UnitVerb, name.replace(/\.service$/, ""), here, args.includes("--now")))
  const failed = did.find(({ code }) => code !== 0)
  const all = {
    output: did.map(({ output }) => output).join(verb === "status" ? "\n" : ""),
    errors: did.map(({ errors }) => errors).join(""),
  }
  // systemctl waits for its jobs, so they must be finished when the command exits.
  const isJob = !failed && ["start", "stop", "restart", "enable", "disable"].includes(verb)
  const starts = verb === "start" || verb === "restart" || (verb === "enable" && args.includes("--now"))
  const warnings = names
    .map((name) => name.replace(/\.service$/, ""))
    .map((name) => reloadWarning(here.context, name) + (starts ? ignoredSettingsNote(here.context, name) : ""))
    .join("")
  if (isJob && warnings === "") return { type: "sleep", micros: jobMicros }
  return done(failed?.code ?? 0, all.output, warnings + all.errors)
}

const reloadWarning = (context: Context, name: string): string =>
  needsDaemonReload(context, name)
    ? `Warning: The unit file, source configuration file or drop-ins of ${name}.service changed on disk. Run 'systemctl daemon-reload' to reload units.\n`
    : ""

type Did = Pick<Extract<Done, { readonly type: "done" }>, "code" | "output" | "errors">

const did = (code: number, output = "", errors = ""): Did => ({ code, output, errors })

function one(verb: UnitVerb, name: string, { context }: Here, now: boolean): Did {
  const unit = unitsOf(context).find((each) => each.name === name)
  if (!unit) return absent(verb, name)
  switch (verb) {
    case "status":
      return did(unit.condition === "ended" ? 3 : 0, statusOf(unit, context))
    case "is-active":
      return did(unit.condition === "ended" ? 3 : 0, `${stateOf(unit).active}\n`)
    case "is-enabled":
      return did(isEnabled(context, name) ? 0 : 1, `${enablement(context, name)}\n`)
    case "enable":
    case "disable":
      context.disk.write(disabledKey(name), verb === "disable")
      context.disk.sync({ type: "node-shell/synced" })
      if (now) tellInit(context, verb === "enable" ? "process/start" : "process/stop", name)
      return did(0)
    case "cat":
      return did(
        0,
        unitFilesOnDisk(context, name)
          .map(({ path, text }) => `# ${path}\n${text}`)
          .join("\n") || unitText(name),
      )
    case "start":
    case "stop":
      if ((verb === "start") === (unit.condition === "ended")) tellInit(context, `process/${verb}`, name)
      return did(0)
    case "restart":
      tellInit(context, "process/stop", name)
      tellInit(context, "process/start", name, 2)
      return did(0)
    default:
      return unreachable(verb)
  }
}

const isEnabled = ({ disk }: Context, name: string): boolean => disk.read(disabledKey(name)) !== true
const enablement = (context: Context, name: string): string => (isEnabled(context, name) ? "enabled" : "disabled")

function absent(verb: Verb, name: string): Did {
  const unit = `${name}.service`
  if (verb === "status") return did(4, "", `Unit ${unit} could not be found.\n`)
  if (verb === "is-active") return did(4, "inactive\n")
  if (verb === "is-enabled") return did(4, "not-found\n")
  if (verb === "cat") return did(1, "", `No files found for ${unit}.\n`)
  return did(5, "", `Failed to ${verb} ${unit}: Unit ${unit} not ${verb === "stop" ? "loaded" : "found"}.\n`)
}

/** Sends a start or stop request to the machine's init. */
function tellInit(context: Context, type: string, process: string, after = 1): void {
  context.send(actorId(context.host, 0), 0, (context.now + after) as Context["now"], { type, process } as Body)
}

/** A service that exited without being stopped is waiting for its automatic restart. */
const stateOf = ({ condition, stopped }: ProcessFacts): { readonly active: string; readonly sub: string } =>
  condition !== "ended"
    ? { active: "active", sub: "running" }
    : stopped
      ? { active: "inactive", sub: "dead" }
      : { active: "activating", sub: "auto-restart" }

const placeOf = (name: string): string => `/usr/lib/systemd/system/${name}.service`

/** As `systemctl status` prints it, without the figures that are not simulated: tasks, memory and CPU. */
function statusOf(unit: ProcessFacts, context: Context): string {
  const { name, since } = unit
  const { description, docs, dropIn } = unitFileOf(name)
  const { active, sub } = stateOf(unit)
  const runs = active === "active"
  const exit = unit.stopped ? undefined : exitErrorOf(context, unit)
  const loaded = loadedUnitFiles(context, name).map(({ path }) => path)
  const dropIns =
    loaded.length > 0
      ? loaded.filter((path) => path.endsWith(".conf"))
      : dropIn === undefined
        ? []
        : [`${placeOf(name)}.d/${dropIn}`]
  const lines = [
    `${active === "inactive" ? "○" : "●"} ${name}.service - ${description}`,
    `     Loaded: loaded (${loaded.find((path) => path.endsWith(".service")) ?? placeOf(name)}; ${enablement(context, name)}; preset: enabled)`,
    ...dropIns.map(
      (path, i) => `${i === 0 ? "    Drop-In: " : " ".repeat(13)}${path.replace(/\/(?=[^/]*$)/, "\n             └─")}`,
    ),
    `     Active: ${active} (${sub})${active === "activating" ? ` (Result: ${exit ? "exit-code" : "signal"})` : ""}${unit.life === 0 ? "" : ` since ${clockText("%a %F %T UTC", context, since)}; ${agoText(context.now - since)}`}`,
    `       Docs: ${docs}`,
    ...(exit
      ? [`    Process: ${pidOf(unit)} ExecStart=${commandOf(unit, context)} (code=exited, status=${exit.status})`]
      : []),
    ...(runs
      ? [
          `   Main PID: ${pidOf(unit)} (${name})`,
          `     CGroup: /system.slice/${name}.service`,
          `             └─${pidOf(unit)} ${commandOf(unit, context)}`,
        ]
      : []),
  ]
  return lines.map((line) => `${line}\n`).join("")
}

const unitText = (name: string): string => {
  const { description, docs, command } = unitFileOf(name)
  return `# ${placeOf(name)}\n[Unit]\nDescription=${description}\nDocumentation=${docs}\n\n[Service]\nExecStart=${command}\nRestart=always\n\n[Install]\nWantedBy=multi-user.target\n`
}

function listed(context: Context): Done {
  const rows = unitsOf(context)
    .filter(({ condition, stopped }) => condition !== "ended" || !stopped)
    .map((unit) => ({ unit: `${unit.name}.service`, ...stateOf(unit), description: unitFileOf(unit.name).description }))
    .toSorted((a, b) => (a.unit < b.unit ? -1 : 1))
  const width = (key: "unit" | "active" | "sub"): number => Math.max(key.length, ...rows.map((row) => row[key].length))
  const line = (unit: string, load: string, active: string, sub: string, description: string): string =>
    `  ${unit.padEnd(width("unit"))} ${load} ${active.padEnd(width("active"))} ${sub.padEnd(width("sub"))} ${description}\n`
  return done(
    0,
    `${line("UNIT", "LOAD  ", "ACTIVE", "SUB", "DESCRIPTION")}${rows.map(({ unit, active, sub, description }) => line(unit, "loaded", active, sub, description)).join("")}\n${rows.length} loaded units listed.\n`,
  )
}
