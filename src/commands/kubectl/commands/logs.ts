import { formatTime, instant, parseInstant } from "../../../core/base/instant.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Json } from "../../../core/base/json.ts"
import { micros, seconds, type Micros } from "../../../core/base/time.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import { objectPath, queryText } from "../../../core/api/path.ts"
import { printError, instantNow, print, type Run } from "../../../machine/command-kit/effects.ts"
import { isNotFound } from "../client.ts"
import { selectorFlag, type Call, type Command } from "../command.ts"
import {
  CommandError,
  messageForError,
  usageError,
  commandError,
  type Failure,
} from "../../../machine/command-kit/errors.ts"
import { containerNamed, containerNames, defaultContainer } from "../pods/containers.ts"
import { byLogging } from "../pods/order.ts"
import { objectNamed, podRunningTimeout, podRunningTimeoutFlag, podsOf, podsWith } from "../pods/pods-of.ts"
import { endOfStream, nextBefore, pause } from "../waiting.ts"

/** `kubectl logs`: prints the container logs of a Pod or of a workload's Pods. With -f, streams new lines. */
export const logs: Command = {
  name: "logs",
  flags: [
    { name: "all-containers", type: "bool" },
    { name: "all-pods", type: "bool" },
    { name: "container", short: "c", type: "text" },
    { name: "follow", short: "f", type: "bool" },
    { name: "ignore-errors", type: "bool" },
    { name: "insecure-skip-tls-verify-backend", type: "bool" },
    { name: "limit-bytes", type: "whole" },
    { name: "max-log-requests", type: "whole" },
    podRunningTimeoutFlag,
    { name: "prefix", type: "bool" },
    { name: "previous", short: "p", type: "bool" },
    selectorFlag,
    { name: "since", type: "duration" },
    { name: "since-time", type: "text" },
    { name: "tail", type: "whole" },
    { name: "timestamps", type: "bool" },
  ],
  *run(call) {
    const settings = settingsOf(call)
    const found = yield* subjectOf(call, settings)
    validate(call, settings)
    const sources = yield* sourcesOf(call, settings, found)
    const { flags } = call
    if (!flags.bool("follow")) {
      for (const source of sources) yield* read(call, settings, source)
      return
    }
    const maxStreams = flags.int("max-log-requests", 5)
    if (sources.length > 1 && sources.length > maxStreams)
      throw commandError(
        `you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${maxStreams}, use --max-log-requests to increase the limit`,
      )
    const [first] = sources
    if (!first) return
    if (sources.length === 1) return yield* follow(call, settings, first)
    const code = (yield {
      type: "together",
      commands: sources.map((source) => followCommand(call, settings, source)),
    }) as number
    if (code !== 0) throw new CommandError([], code)
  },
}

interface Settings {
  /** The Pod or workload argument, as given on the command line. It is "" if `--selector` is used instead. */
  readonly subject: string
  readonly container: string
  readonly query: Readonly<Record<string, string | number | boolean | undefined>>
  readonly timeout: Micros
}

/** One container's log. */
interface Source {
  readonly pod: Pod
  readonly container: string
}

const usage =
  "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command"
/** The default for `--tail` with a selector, which can match many logs. */
const selectorTail = 10

function settingsOf(call: Call): Settings {
  const { flags, args } = call
  const selects = flags.text("selector") !== ""
  if (args.length > 2 || (args.length === 0 && !selects)) throw usageError("logs", usage)
  if (args.length === 1 && selects) throw usageError("logs", "only a selector (-l) or a POD name is allowed")
  const timeout = podRunningTimeout(call, seconds(20))
  const [limitBytes, since, tail] = [
    flags.int("limit-bytes", 0),
    flags.duration("since", micros(0)),
    flags.int("tail", -1),
  ]
  const query = {
    follow: flags.bool("follow") || undefined,
    insecureSkipTLSVerifyBackend: flags.bool("insecure-skip-tls-verify-backend") || undefined,
    limitBytes: limitBytes === 0 ? undefined : limitBytes,
    previous: flags.bool("previous") || undefined,
    sinceSeconds: since === 0 ? undefined : Math.round(since / 1_000_000),
    sinceTime: sinceTime(flags.text("since-time")),
    tailLines: selects && !flags.given("tail") ? selectorTail : tail === -1 ? undefined : tail,
    timestamps: flags.bool("timestamps") || undefined,
  }
  return { subject: args[0] ?? "", container: args[1] ?? flags.text("container"), query, timeout }
}

function sinceTime(text: string): string | undefined {
  if (text === "") return undefined
  const at = parseInstant(text)
  if (at === undefined)
    throw commandError(
      `parsing time ${goQuote(text)} as "2006-01-02T15:04:05Z07:00": cannot parse ${goQuote(text)} as "2006"`,
    )
  return formatTime(instant(at))
}

function validate({ flags, args }: Call, { container, query }: Settings): void {
  if (flags.text("since-time") !== "" && query["sinceSeconds"] !== undefined)
    throw commandError("at most one of `sinceTime` or `sinceSeconds` may be specified")
  if (flags.bool("all-containers") && container !== "")
    throw commandError(`--all-containers=true should not be specified with container name ${container}`)
  if (flags.given("container") && args.length === 2)
    throw commandError("only one of -c or an inline [CONTAINER] arg is allowed")
  if (flags.int("limit-bytes", 0) < 0) throw commandError("--limit-bytes must be greater than 0")
  if (Number(query["sinceSeconds"] ?? 0) < 0) throw commandError("--since must be greater than 0")
  if (flags.int("tail", -1) < -1) throw commandError("--tail must be greater than or equal to -1")
}

type Subject =
  | { readonly type: "pods"; readonly pods: readonly Pod[] }
  | {
      readonly type: "workload"
      readonly named: Parameters<typeof podsOf>[1]
      readonly object: Parameters<typeof podsOf>[2]
    }

function* subjectOf(call: Call, { subject }: Settings): Run<Subject> {
  if (subject === "") {
    const { items } = yield* podsWith(call, call.namespace, call.flags.text("selector"))
    if (items.length === 0) yield* printError(`No resources found in ${call.namespace} namespace.\n`)
    return { type: "pods", pods: items }
  }
  const { target, attempt } = yield* objectNamed(call, subject)
  if (!attempt.ok)
    throw isNotFound(attempt.failure) && attempt.failure.type === "status"
      ? commandError(
          `error from server (NotFound): ${attempt.failure.status.message ?? ""} in namespace ${goQuote(call.namespace)}`,
        )
      : new CommandError([attempt.failure])
  const object = attempt.body
  return target.kind.kind === "Pod"
    ? { type: "pods", pods: [object as Pod] }
    : { type: "workload", named: target, object }
}

/** The containers whose logs to read. Upstream: polymorphichelpers.LogsForObject. */
function* sourcesOf(call: Call, settings: Settings, subject: Subject): Run<readonly Source[]> {
  const all = call.flags.bool("all-pods")
  const found =
    subject.type === "pods"
      ? subject.pods
      : yield* podsOf(call, subject.named, subject.object, "get the logs from", byLogging, settings.timeout)
  const one = subject.type === "workload" && !all
  if (one && found.length > 1) yield* printError(`Found ${found.length} pods, using pod/${found[0]?.metadata.name}\n`)
  const sources: Source[] = []
  for (const pod of one ? found.slice(0, 1) : found) {
    if (call.flags.bool("all-containers")) sources.push(...containerNames(pod).map((container) => ({ pod, container })))
    else
      sources.push({
        pod,
        container:
          settings.container === "" ? yield* defaultContainerName(pod, all) : containerNamed(pod, settings.container),
      })
  }
  return sources
}

function* defaultContainerName(pod: Pod, quiet: boolean): Run<string> {
  const { name, annotated, notice } = defaultContainer(pod)
  if (!annotated) {
    if (!quiet) yield* printError(notice)
    return name
  }
  if (containerNames(pod).includes(name)) return name
  yield* printError(`Default container name ${goQuote(name)} not found in pod ${pod.metadata.name}\n`)
  return pod.spec.containers[0]?.name ?? ""
}

const kind = { group: "", version: "v1", plural: "pods", namespaced: true } as const

/**
 * The request path for one container's log. The `container` parameter comes first, so that the query parameters are in
 * alphabetical order, as the real kubectl sends them.
 */
const pathOf = ({ query }: Settings, { pod, container }: Source): string =>
  objectPath(kind, pod.metadata.namespace ?? "", pod.metadata.name, "log") + queryText({ container, ...query })

function* read(call: Call, settings: Settings, source: Source): Run<void> {
  const attempt = yield* call.client.raw("GET", pathOf(settings, source))
  if (attempt.ok) return yield* print(prefixed(call, source, textOf(attempt.body)))
  if (!call.flags.bool("ignore-errors")) throw new CommandError([attempt.failure])
  yield* print(`error: ${failureText(attempt.failure)}\n`)
}

/** An empty log may arrive as a response without a body. */
const textOf = (body: Json): string => (typeof body === "string" ? body : "")

/**
 * Follows a log to its end. If the server responds with an error, for example because the container has not started,
 * retries every second until the timeout.
 */
function* follow(call: Call, settings: Settings, source: Source): Run<void> {
  const until = (yield* instantNow()) + settings.timeout
  for (;;) {
    const opened = yield* call.client.watch(pathOf(settings, source))
    if (opened.ok) return yield* printStream(call, source)
    if (call.flags.bool("ignore-errors")) return yield* print(`error: ${failureText(opened.failure)}\n`)
    yield* printError(`${failureText(opened.failure)}\n`)
    if (opened.failure.type !== "status") throw new CommandError([opened.failure])
    if (!(yield* pause(seconds(1))) || (yield* instantNow()) > until) throw commandError("context deadline exceeded")
  }
}

/**
 * The arguments of a `kubectl logs` command that follows a single container. To follow several logs, the terminal runs
 * one such command for each, concurrently.
 */
function followCommand({ flags, namespace }: Call, { query }: Settings, { pod, container }: Source): readonly string[] {
  const prefix = flags.bool("prefix") || flags.bool("all-pods")
  const others = flags
    .without("selector", "all-pods", "all-containers", "container", "max-log-requests", "namespace", "prefix", "tail")
    .words()
  return [
    "logs",
    pod.metadata.name,
    `--container=${container}`,
    `--namespace=${namespace}`,
    `--prefix=${prefix}`,
    `--tail=${query["tailLines"] ?? -1}`,
    ...others,
  ]
}

function* printStream(call: Call, source: Source): Run<void> {
  let open = ""
  const end = yield* endOfStream(call)
  for (;;) {
    const chunks = (yield* nextBefore(end)) as readonly string[] | "over"
    if (chunks === "over") break
    const text = open + chunks.join("")
    const whole = text.lastIndexOf("\n") + 1
    open = text.slice(whole)
    yield* print(prefixed(call, source, text.slice(0, whole)))
  }
  yield* print(prefixed(call, source, open))
}

const failureText = (failure: Failure): string =>
  failure.type === "status" ? (failure.status.message ?? "") : messageForError(failure)

/** Prefixes each line with its Pod and container, if `--prefix` or `--all-pods` is set. */
function prefixed({ flags }: Call, { pod, container }: Source, text: string): string {
  if (!flags.bool("prefix") && !flags.bool("all-pods")) return text
  return text.replaceAll(/^(?=[^])/gm, `[pod/${pod.metadata.name}/${container}] `)
}
