import { doneForPrefix } from "../../../world/scenarios/inputs.ts"
import { isHostInput } from "../../../core/sim/inputs.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { hostOf, type HostId } from "../../../core/sim/types.ts"
import type { BrowserInput } from "../../../commands/browser/contract.ts"
import { isBrowserInput } from "../../../commands/browser/inputs.ts"
import type { GatewayInput } from "../../../world/cluster/gateway.ts"
import { isTrafficInput, type TrafficInput } from "../../../world/traffic/flows.ts"
import { targetWithMethod } from "../../../world/traffic/methods.ts"
import type { Message } from "../message.ts"
import { onlyReads } from "../../../core/base/reading-commands.ts"

/** A line that only prepares the shell for the next one: `cd`, `export` or an assignment. */
const preparation = /^(?:(?:cd|export) [^;&|]*|\w+=[^\s(]*)$/

/** The event log line for a learner's input. `nameOf` maps a host ID to its name. */
export function lineOfInput(input: Pick<Input, "to" | "body">, nameOf: (host: HostId) => string): Message {
  const line = lineOfAction(input, nameOf)
  return "isByLesson" in input.body ? { ...line, about: { ...line.about, actor: "lesson" } } : line
}

function lineOfAction({ to, body }: Pick<Input, "to" | "body">, nameOf: (host: HostId) => string): Message {
  const { type } = body
  if (type === "terminal/line") return lineOfRun(body.line)
  if (type === "http/request") return lineOfRequest(body.request)
  if (type === "net/rule") return lineOfLink("link/partition", String(body.rule.from[0]))
  if (type === "net/unrule") return lineOfLink("link/heal", body.id.replace(/^partition\//, ""))
  if (type === "topology/remove-node")
    return {
      say: type,
      about: { node: body.node },
      subject: `nodes/${body.node}`,
      tone: "learner",
      interesting: true,
    }
  if ("zone" in body) return { say: type, about: { zone: body.zone }, subject: "", tone: "learner", interesting: true }
  if (isBrowserInput(body)) return lineOfBrowser(body)
  if (isTrafficInput(body)) return lineOfTraffic(body)
  if (body.type === "play/answer" && body.id.startsWith(doneForPrefix))
    return { say: type, about: { context: "doneFor" }, subject: "", tone: "learner", interesting: false }
  // An input to the scenario runner is not marked interesting, because the scenario run has its own lines for its
  // steps.
  if (type.startsWith("play/")) return { say: type, about: {}, subject: "", tone: "learner", interesting: false }
  const host = nameOf(hostOf(to))
  // Input to a running command is not notable by itself.
  if (type.startsWith("terminal/"))
    return { say: type, about: { host }, subject: `hosts/${host}`, tone: "learner", interesting: false }
  const about = isHostInput(body) && "process" in body ? { host, process: body.process } : { host }
  return { say: type, about, subject: `hosts/${host}`, tone: "learner", interesting: true }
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
    ...(input.type === "traffic/start" ? { target: targetWithMethod(input) } : {}),
  },
  subject: "hosts/users",
  tone: "learner",
  interesting: true,
})

/**
 * The line for a request from a client of `orrery serve`. The client's name is the first word of its User-Agent, such
 * as "kubectl" or "Helm".
 */
function lineOfRequest({ method, path, headers }: Extract<GatewayInput, { type: "http/request" }>["request"]): Message {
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
  return {
    say: "terminal/line",
    about: { line: line.replaceAll(/ \\\n\s*/g, " ") },
    subject: "hosts/laptop",
    tone: "learner",
    interesting: !onlyReads(line) && !preparation.test(line.trim()),
  }
}
