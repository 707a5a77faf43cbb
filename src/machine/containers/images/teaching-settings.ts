// The environment variables of the demo server.
import { parseAddress } from "../../../core/api/calls/forms.ts"
import type { Json } from "../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import type { ProcessConfig } from "../programs/contract.ts"
import type { Behaviour, Call, ServiceSettings } from "../programs/teaching-server/settings.ts"

/** A setting's default value, description and parser. The parser returns null for an invalid value. */
interface Setting {
  readonly defaultValue: string
  readonly description: string
  readonly read: (text: string) => Json
}

const number = (defaultValue: string, description: string, max = 1_000_000, min = 0): Setting => ({
  defaultValue,
  description,
  read: (text) => (/^\d{1,7}$/.test(text) && Number(text) >= min && Number(text) <= max ? Number(text) : null),
})

const anyText = (defaultValue: string, description: string): Setting => ({
  defaultValue,
  description,
  read: (text) => text,
})

type Variable = readonly [name: string, setting: Setting]
type Variables<T> = Readonly<Record<keyof T, Variable>>

export const commonVariables: Variables<Behaviour> = {
  text: ["TEXT", anyText("", "response body; defaults to a greeting with the host name")],
  port: ["PORT", number("8080", "port to listen on", 65_535)],
  healthPath: [
    "HEALTH_PATH",
    anyText("", "path that is answered without work or upstream calls; if set, other paths than / get a 404"),
  ],
  latencyMillis: ["LATENCY_MS", number("0", "processing time per request")],
  jitterMillis: ["JITTER_MS", number("0", "maximum random delay added to each request")],
  processorMillis: ["CPU_MS", number("0", "CPU time per request, for which it needs a thread; 0: negligible")],
  threads: ["THREADS", number("1", "requests that can use a CPU at once, from 1 to 64", 64, 1)],
  capacity: ["CAPACITY", number("0", "maximum concurrent requests, with the rest queued; 0: unlimited")],
  queue: ["QUEUE", number("100", "with CAPACITY: maximum queued requests; any more get a 503", 10_000)],
  failPercent: ["FAIL_PERCENT", number("0", "percentage of requests that return a 500", 100)],
  startSeconds: ["START_SECONDS", number("0", "startup delay before listening")],
  crashSeconds: ["CRASH_AFTER", number("0", "seconds until the server exits with an error; 0: never")],
  hangSeconds: ["HANG_AFTER", number("0", "seconds until the server stops responding; 0: never")],
  calls: [
    "CALLS",
    {
      defaultValue: "",
      description:
        "upstreams to call one after another for each request, such as http://backend:80/, redis://cache or tcp://db:5432",
      read: callsOf,
    },
  ],
  callMillisMax: ["CALL_TIMEOUT_MS", number("1000", "timeout for each upstream call")],
  errorText: ["ERROR_TEXT", anyText("", "body of a 502; defaults to the upstream call's error")],
  fallback: ["FALLBACK", anyText("", "fallback text for a failed upstream call; if unset, returns a 502")],
  shutdown: [
    "SHUTDOWN",
    {
      defaultValue: "graceful",
      description: "behavior on SIGTERM: graceful (finish requests first), abrupt or never",
      read: (text) => (/^(graceful|abrupt|never)$/.test(text) ? text : null),
    },
  ],
}

const callsMax = 10
const pathsMax = 20

const dnsCacheSeconds = number("0", "how long to reuse an upstream's resolved address; -1: for ever")

export const serviceVariables: Variables<ServiceSettings> = {
  paths: [
    "PATHS",
    { defaultValue: "/", description: `up to ${pathsMax} paths to serve and pass on to the upstreams`, read: pathsOf },
  ],
  retries: ["CALL_RETRIES", number("0", "immediate retries of a failed upstream call, at most 10", 10)],
  poolSize: [
    "POOL_SIZE",
    number("0", "keep-alive connections to each upstream, at most 1000; 0: a new one for each call", 1_000),
  ],
  connectionSecondsMax: ["POOL_MAX_AGE_SECONDS", number("0", "age at which a pooled connection is replaced; 0: never")],
  connectionsMax: [
    "MAX_CONNECTIONS",
    number("0", "keep-alive connections from clients at which new ones get a 503; 0: unlimited"),
  ],
  cacheSeconds: ["CACHE_TTL_SECONDS", number("0", "how long to reuse an upstream's response")],
  dnsCacheSeconds: [
    "DNS_CACHE_SECONDS",
    { ...dnsCacheSeconds, read: (text) => (text === "-1" ? -1 : dnsCacheSeconds.read(text)) },
  ],
  featuresFile: [
    "FEATURES_FILE",
    anyText("/etc/features/flags", "feature flags, as lines of NAME=true; read for each request"),
  ],
}

/** Every variable of version 2, in which two of the common ones mean something slightly different. */
export const version2Variables: Variables<Behaviour & ServiceSettings> = {
  ...commonVariables,
  healthPath: ["HEALTH_PATH", anyText("", "path that is answered without work or upstream calls")],
  errorText: ["ERROR_TEXT", anyText("", "body of a 502")],
  ...serviceVariables,
}

function callOf(word: string): Call | undefined {
  const [, scheme, host, port = 80, path = "/"] = /^(http:\/\/)?([\w.-]+)(?::(\d{1,5}))?(\/\S*)?$/.exec(word) ?? []
  if (host !== undefined) return { host, port: Number(port), path, ...(!scheme && { isAnyProtocol: true }) }
  const address = parseAddress(word)
  return address?.protocol === "connection" && address.port
    ? { host: address.host, port: address.port, path: "" }
    : undefined
}

function callsOf(text: string): readonly Call[] | null {
  const calls = text
    .split(/[\s,]+/)
    .filter(Boolean)
    .map(callOf)
  return calls.length <= callsMax && calls.every((call) => call !== undefined) ? calls : null
}

function pathsOf(text: string): readonly string[] | null {
  const paths = text.split(/[\s,]+/).filter(Boolean)
  return paths.length <= pathsMax && paths.every((path) => path.startsWith("/")) ? paths : null
}

export function readSettings<T>(variables: Variables<T>, env: ProcessConfig["env"]): Result<T> {
  const values: Record<string, Json> = {}
  for (const [field, [name, { defaultValue, description, read }]] of Object.entries<Variable>(variables)) {
    const value = read(env[name] ?? defaultValue)
    if (value === null) return refusal(`invalid value ${name}=${env[name] ?? ""}: ${description}; see --help`)
    values[field] = value
  }
  return success(values as T)
}

export function helpFor(variables: Readonly<Record<string, Variable>>): string {
  const width = Math.max(...Object.values(variables).map(([name]) => name.length)) + 1
  const lines = Object.values(variables).map(
    ([name, { defaultValue, description }]) =>
      `${name.padEnd(width)} ${description}${defaultValue === "" ? "" : ` (${defaultValue})`}\n`,
  )
  return `A demo HTTP server, configured with these environment variables.\n\n${lines.join("")}`
}
