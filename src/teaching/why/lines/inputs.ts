import type { JsonObject } from "../../../core/base/json.ts"
import { text } from "../../../core/base/json-path.ts"
import type { HttpRequest } from "../../../machine/net/http.ts"
import type { Rule } from "../../../machine/net/places.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { hostOf, type HostId } from "../../../core/sim/types.ts"
import type { BrowserInput } from "../../../commands/browser/contract.ts"
import { isBrowserInput } from "../../../commands/browser/inputs.ts"
import { isTrafficInput, type TrafficInput } from "../../../world/traffic/flows.ts"
import type { Message } from "../message.ts"

/** Read-only kubectl commands. */
const reading: readonly string[] = [
  "get",
  "describe",
  "logs",
  "explain",
  "api-resources",
  "version",
  "top",
  "events",
  "diff",
]

/** The event log line for a learner's input. `nameOf` maps a host ID to its name. */
export function lineOfInput({ to, body }: Pick<Input, "to" | "body">, nameOf: (host: HostId) => string): Message {
  const { type, line = "", process, rule, id = "", zone, node, request } = body as unknown as JsonObject
  if (type === "terminal/line") return lineOfRun(text(line))
  if (type === "http/request") return lineOfRequest(request as HttpRequest)
  if (type === "net/rule") return lineOfLink("link/partition", String((rule as Rule).from[0]))
  if (type === "net/unrule") return lineOfLink("link/heal", text(id).replace(/^partition\//, ""))
  if (type === "topology/remove-node")
    return {
      say: type,
      about: { node: text(node) },
      subject: `nodes/${text(node)}`,
      tone: "learner",
      interesting: true,
    }
  if (zone !== undefined)
    return { say: text(type), about: { zone: text(zone) }, subject: "", tone: "learner", interesting: true }
  if (isBrowserInput(body)) return lineOfBrowser(body)
  if (isTrafficInput(body)) return lineOfTraffic(body)
  // An input to the scenario runner is not marked interesting, because the scenario run has its own lines for its
  // steps.
  if (text(type).startsWith("play/"))
    return { say: text(type), about: {}, subject: "", tone: "learner", interesting: false }
  const host = nameOf(hostOf(to))
  // Input to a running command is not notable by itself.
  if (text(type).startsWith("terminal/"))
    return { say: text(type), about: { host }, subject: `hosts/${host}`, tone: "learner", interesting: false }
  const about = process === undefined ? { host } : { host, process: text(process) }
  return { say: text(type), about, subject: `hosts/${host}`, tone: "learner", interesting: true }
}

const lineOfLink = (say: string, host: string): Message => ({
  say,
  about: { host },
  subject: `hosts/${host}`,
  tone: "learner",
  interesting: true,
})

const lineOfBrowser = (input: BrowserInput): Message => ({
  say: input.type,
  about: "url" in input ? { url: input.url } : "on" in input && !input.on ? { context: "off" } : {},
  subject: "hosts/laptop",
  tone: "learner",
  interesting: false,
})

const lineOfTraffic = (input: TrafficInput): Message => ({
  say: input.type,
  about: {
    id: input.id,
    ...(input.type === "traffic/stop" ? {} : { rate: input.rate }),
    ...(input.type === "traffic/start" ? { target: input.target } : {}),
  },
  subject: "hosts/users",
  tone: "learner",
  interesting: true,
})

/**
 * The line for a request from a client of `orrery serve`. The client's name is the first word of its User-Agent, such
 * as "kubectl" or "Helm".
 */
function lineOfRequest({ method, path, headers }: HttpRequest): Message {
  const client = /^[\w.-]{1,40}/.exec(headers["user-agent"] ?? "")?.[0]
  const isDryRun = /[?&]dryRun=All/.test(path)
  return {
    say: "http/request",
    about: {
      method,
      path: path.replace(/\?.*/, isDryRun ? "?dryRun=All" : ""),
      ...(client === undefined ? { context: "unnamed" } : { client }),
    },
    subject: "hosts/laptop",
    tone: "learner",
    interesting: !isDryRun,
  }
}

/** The line for a command that the learner entered in a terminal. */
function lineOfRun(line: string): Message {
  const words = line.trim().split(/\s+/)
  return {
    say: "terminal/line",
    about: { line },
    subject: "hosts/laptop",
    tone: "learner",
    interesting: !reading.includes(words[1] ?? ""),
  }
}
