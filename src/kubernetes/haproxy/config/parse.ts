// Reads haproxy.cfg. The messages follow those of HAProxy 2.6.
import { seconds } from "../../../core/base/time.ts"
import type { Backend, Listener, Settings } from "../settings.ts"
import { globalKeywords, isKnown, otherSections } from "./keywords.ts"
import { builtInDefaults, isBackend, isFrontend, readLine, type Line, type Section } from "./sections.ts"
import { fail, LineError } from "./values.ts"

export interface Message {
  /** "Orrery" marks a setting that is not simulated. */
  readonly level: "ALERT" | "WARNING" | "Orrery"
  readonly text: string
}

export interface Configuration {
  /** Undefined if there is an alert. */
  readonly settings: Settings | undefined
  readonly messages: readonly Message[]
}

interface Parser {
  readonly path: string
  readonly messages: Message[]
  readonly sections: Section[]
  defaults: Section
  current: Section | "global" | "other" | undefined
  /** `ssl-server-verify none` */
  skipsVerification: boolean
}

const linesMax = 2_000
const serversMax = 50

const alert = (text: string): Message => ({ level: "ALERT", text })
const isAlert = ({ level }: Message): boolean => level === "ALERT"
const fatalErrors = alert("Fatal errors found in configuration.")
const refused = (...messages: readonly Message[]): Configuration => ({ settings: undefined, messages })

/** `text` is undefined if the file does not exist. `resolve` gives the address of a machine's name. */
export function parseConfiguration(text: string | undefined, path: string, resolve: Line["resolve"]): Configuration {
  if (text === undefined)
    return refused(alert(`Cannot open configuration file/directory ${path} : No such file or directory`))
  const lines = text.split("\n")
  if (lines.length > linesMax) return refused(alert(`a file of more than ${linesMax} lines is not simulated`))
  const messages: Message[] = []
  const parser: Parser = {
    path,
    messages,
    sections: [],
    defaults: builtInDefaults,
    current: undefined,
    skipsVerification: false,
  }
  for (const [i, line] of lines.entries()) parseLine(parser, line, i + 1, resolve)
  const last = lines.at(-1)
  if (last)
    messages.push(
      alert(
        `parsing [${path}:${lines.length}]: Missing LF on last line, file might have been truncated at position ${last.length + 1}.`,
      ),
    )
  if (messages.some(isAlert))
    return refused(...messages, alert(`Error(s) found in configuration file : ${path}`), fatalErrors)
  messages.push(...parser.sections.flatMap((section) => checkSection(parser, section)))
  if (messages.some(isAlert)) return refused(...messages, fatalErrors)
  const { sections } = parser
  const settings = { listeners: sections.flatMap(listenersOf), backends: sections.filter(isBackend).map(backendOf) }
  return { settings, messages }
}

function parseLine(parser: Parser, text: string, number: number, resolve: Line["resolve"]): void {
  const [keyword, ...args] = text.replace(/#.*/, "").match(/\S+/g) ?? []
  if (keyword === undefined) return
  const place = `[${parser.path}:${number}]`
  const line: Line = {
    number,
    resolve,
    note: (setting) => void parser.messages.push({ level: "Orrery", text: `${place} ${setting} is not simulated` }),
    warn: (message) => void parser.messages.push({ level: "WARNING", text: `parsing ${place} : ${message}` }),
  }
  try {
    if (!beginSection(parser, keyword, args, line)) readInSection(parser, keyword, args, line)
  } catch (error) {
    if (!(error instanceof LineError)) throw error
    parser.messages.push(alert(`parsing ${place} : ${error.message}`))
  }
}

/** Returns false if the line does not begin a section. */
function beginSection(parser: Parser, kind: string, [name]: readonly string[], line: Line): boolean {
  if (kind === "global") parser.current = kind
  else if (kind === "defaults") parser.current = parser.defaults = { ...builtInDefaults }
  else if (kind === "frontend" || kind === "backend" || kind === "listen") {
    const section: Section = { ...parser.defaults, kind, name: name ?? "", line: line.number }
    parser.current = section
    if (name === undefined) fail(`'${kind}' expects an <id> argument.`)
    const clashes = (other: Section): boolean => [isFrontend, isBackend].some((is) => is(other) && is(section))
    const other = parser.sections.find((each) => each.name === name && clashes(each))
    if (other)
      fail(`${kind} '${name}' has the same name as ${other.kind} '${name}' declared at ${parser.path}:${other.line}.`)
    parser.sections.push(section)
  } else if (otherSections.has(kind)) {
    parser.current = "other"
    line.note(`the section '${kind}'`)
  } else return false
  return true
}

function readInSection(parser: Parser, keyword: string, args: readonly string[], line: Line): void {
  const { current } = parser
  if (current === undefined) fail(`unknown keyword '${keyword}' out of section.`)
  if (current === "other") return
  if (current !== "global") return readLine(current, keyword, args, line)
  if (keyword === "ssl-server-verify") parser.skipsVerification = args[0] === "none"
  else if (globalKeywords.notSimulated.has(keyword)) line.note(`'${keyword}'`)
  else if (keyword !== "log" && !isKnown(globalKeywords, keyword))
    fail(`unknown keyword '${keyword}' in 'global' section`)
}

const noCaFile =
  "verify is enabled by default but no CA file specified. If you're running on a LAN where you're certain to trust the server's certificate, please set an explicit 'verify none' statement on the 'server' line, or use 'ssl-server-verify none' in the global section to disable server-side verifications by default."

/** The problems that show only once the whole file has been read. */
function* problemsOf({ path, sections, skipsVerification }: Parser, section: Section): Generator<Message> {
  const { kind, name, mode, defaultBackend, servers, timeouts } = section
  const target = sections.find((each) => isBackend(each) && each.name === defaultBackend)
  if (isFrontend(section) && defaultBackend !== "" && !target)
    yield alert(`Proxy '${name}': unable to find required default_backend: '${defaultBackend}'.`)
  if (isFrontend(section) && mode === "http" && target?.mode === "tcp")
    yield alert(
      `http ${kind} '${name}' (${path}:${section.line}) tries to use incompatible tcp backend '${target.name}' (${path}:${target.line}) as its default backend (see 'mode').`,
    )
  if (kind === "frontend" && section.binds.length === 0)
    yield {
      level: "WARNING",
      text: `frontend '${name}' has no 'bind' directive. Please declare it as a backend if this was intended.`,
    }
  const needed = [...(isFrontend(section) ? ["client"] : []), ...(servers.length > 0 ? ["connect", "server"] : [])]
  if (needed.some((each) => !timeouts[each]))
    yield { level: "WARNING", text: `missing timeouts for ${kind} '${name}'.` }
  for (const server of servers.filter(({ check }) => check)) {
    if (server.port + server.checkPort === 0)
      yield alert(`proxy '${name}': server '${server.name}' has neither service port nor check port.`)
    const usesTls = server.checkUsesTls || (section.checksHttp && section.httpCheck.usesTls)
    if (usesTls && !server.setsVerification && !skipsVerification)
      yield alert(`[${path}:${server.line}] : 'server ${server.id}' : ${noCaFile}`)
  }
  if (new Set(servers.map(({ weight }) => weight).filter(Boolean)).size > 1)
    yield { level: "Orrery", text: `balancing by the unequal weights in '${name}' is not simulated` }
  if (section === sections[0] && sections.flatMap((each) => each.servers).length > serversMax)
    yield alert(`more than ${serversMax} servers are not simulated`)
}

const checkSection = (parser: Parser, section: Section): readonly Message[] => [...problemsOf(parser, section)]

/** A TCP frontend switches to HTTP if its backend is in that mode. */
function listenersOf(section: Section, _: number, sections: readonly Section[]): readonly Listener[] {
  const { kind, name, logs, binds, defaultBackend } = section
  const backend = defaultBackend || (kind === "listen" ? name : "")
  const mode = sections.find((each) => isBackend(each) && each.name === backend)?.mode ?? section.mode
  return binds.map((bind) => ({ ...bind, frontend: name, mode, backend, logs }))
}

/** Without a timeout, an attempt lasts as long as the kernel retries. */
const kernelConnectTimeout = seconds(127)

const backendOf = ({
  name,
  balance,
  retries,
  redispatch,
  timeouts,
  checksHttp,
  httpCheck,
  servers,
}: Section): Backend => ({
  name,
  balance,
  retries,
  redispatch,
  connectTimeout: timeouts["connect"] || kernelConnectTimeout,
  checkTimeout: timeouts["check"] || (servers[0]?.inter ?? seconds(2)),
  ...(checksHttp ? { httpCheck } : {}),
  servers,
})

/** A message as HAProxy prints it. */
export const formatMessage = ({ level, text }: Message, pid: number): string =>
  level === "Orrery" ? `Orrery: ${text}` : `${`[${level}]`.padEnd(10)} (${pid}) : ${text}`
