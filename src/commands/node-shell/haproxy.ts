// The haproxy command, and what systemctl does with its service.
import { machineOf } from "../../machine/containers/programs/startup.ts"
import { haproxyPackageKey } from "../../kubernetes/haproxy/config/files.ts"
import {
  formatMessage,
  parseConfiguration,
  type Configuration,
  type Message,
} from "../../kubernetes/haproxy/config/parse.ts"
import { reloadBinding } from "../../kubernetes/haproxy/proxy.ts"
import { haproxyConfigPath, haproxyVersion } from "../../kubernetes/haproxy/settings.ts"
import { notifyLocally } from "../../machine/net/local.ts"
import { done, failed, type CommandExit } from "../../machine/shell/commands/contract.ts"
import { parseOptions } from "../../machine/shell/commands/options.ts"
import type { Context } from "../../core/sim/types.ts"
import type { TerminalCommand } from "../../machine/terminal/machine.ts"
import { nodeFiles } from "./files.ts"
import { jobFailure, seeAlso } from "./systemd/unit.ts"

const commandNotFound = 127
const commandPid = 2_048

export const hasHaproxy = ({ disk }: Context): boolean => disk.read(haproxyPackageKey) !== undefined

/** Reads a configuration file on this machine. Its messages start with "config : ", as HAProxy prints them. */
export function loadConfiguration(context: Context, path = haproxyConfigPath, directory = "/"): Configuration {
  const text = nodeFiles(context, directory).read(path)
  const { settings, messages } = parseConfiguration(text, path, machineOf(context).resolve)
  const labelled = (each: Message): Message =>
    each.level === "Orrery" ? each : { ...each, text: `config : ${each.text}` }
  return { settings, messages: messages.map(labelled) }
}

const linesOf = (messages: readonly Message[]): string =>
  messages.map((message) => `${formatMessage(message, commandPid)}\n`).join("")

export const haproxy: TerminalCommand = (args, { context, directory }) => {
  if (!hasHaproxy(context)) return done(commandNotFound, "", "bash: haproxy: command not found\n")
  const options = parseOptions("haproxy", args, { flags: "cqvV", valued: "f" })
  if ("type" in options) return options
  const { has, values } = options
  if (has("v")) return done(0, `HAProxy version ${haproxyVersion} - https://haproxy.org/\n`)
  const [path, another] = values("f")
  if (!has("c") || path === undefined || another !== undefined)
    return failed("haproxy", "only haproxy -c -f FILE and -v are simulated; run the service with systemctl")
  const { settings, messages } = loadConfiguration(context, path, directory)
  const errors = linesOf(messages.filter(({ level }) => !has("q") || level === "ALERT"))
  if (!settings) return done(1, "", errors)
  const warned = messages.some(({ level }) => level === "WARNING") ? "Warnings were found.\n" : ""
  const [code, verdict] =
    settings.listeners.length > 0
      ? [0, "Configuration file is valid"]
      : [2, "Configuration file has no error but will not start (no listener) => exit(2)."]
  return done(code, has("q") ? "" : `${warned}${verdict}\n`, errors)
}

const unit = "haproxy.service"

/** What systemctl reports for a job that makes HAProxy read its configuration. */
export function haproxyJobResult(context: Context, job: "start" | "reload"): CommandExit {
  const { settings, messages } = loadConfiguration(context)
  if (settings) return done(0, "", linesOf(messages.filter(({ level }) => level === "Orrery")))
  return done(1, "", job === "start" ? jobFailure(unit) : `Job for ${unit} failed.\n${seeAlso(unit)}`)
}

export function reloadHaproxy(context: Context): CommandExit {
  notifyLocally(context, { type: reloadBinding, binding: reloadBinding })
  return haproxyJobResult(context, "reload")
}
