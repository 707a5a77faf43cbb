import { isObject, type JsonObject } from "../../core/base/json.ts"
import { ownAddress } from "../../machine/net/host-network.ts"
import { notifyLocally } from "../../machine/net/local.ts"
import {
  respondToRequest,
  isProcessRequest,
  portBinding,
  type AnswersChanged,
  type ProcessRequest,
} from "../../machine/containers/programs/contract.ts"
import { processWatch, type Context, type Program, type State } from "../../core/sim/types.ts"
import { textAt } from "../../core/base/json-path.ts"
import { commandFailed } from "../../machine/config/klog.ts"
import { klog } from "../../machine/containers/programs/startup.ts"
import type { Micros } from "../../core/base/time.ts"

/** A component's health endpoints: their ports, and a check for each path. */
interface Health<S> {
  readonly ports: readonly number[]
  readonly paths: Readonly<Record<string, (state: S) => boolean>>
  /** HTTP requests to these ports are handled by the wrapped program, not by the health checks. */
  readonly servedPorts?: readonly number[]
  /** Whether requests in protocols other than HTTP are passed to the wrapped program. */
  readonly servesProtocols?: true
  /** The HTTP status of a failed check. Defaults to 500. */
  readonly failureStatus?: number
  /**
   * Whether the component serves only TLS. A request that crosses the network as a single message, without opening a
   * connection (it has a `passage`), is plain HTTP and gets status 400.
   */
  readonly secure?: true
  /** Whether the health endpoints require credentials. Probes have none, so they then get status 401. */
  readonly needsCredentials?: (state: S) => boolean
  /**
   * Answers a request to another port that the program has bound itself, and returns true. Returns false for all other
   * requests.
   */
  readonly serve?: (state: S, context: Context, request: ProcessRequest) => boolean
  /** While the component is overloaded, its health checks wait as long as its other requests. */
  readonly overload?: {
    readonly isOverloaded: (state: S) => boolean
    readonly waitOf: (state: S, now: Micros) => Micros
  }
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    component: { readonly type: "component/waited"; readonly request: ProcessRequest }
  }
}

/** A component's state, and whether a fault makes its readiness check fail. */
type Impairable<S> = S & { impaired?: boolean }

/**
 * Wraps a control plane component as a container process, which the kubelet can probe and terminate. It also runs
 * without a kubelet, and is then never probed.
 */
export function component<S extends State>(program: Program<S>, health?: Health<S>): Program {
  const overload = health?.overload
  const checks = [...new Set(Object.values(health?.paths ?? {})), ...(overload ? [overload.isOverloaded] : [])]
  const healthBits = (state: S): number => checks.reduce((bits, isHealthy) => 2 * bits + (isHealthy(state) ? 1 : 0), 0)
  const contained: Program<Impairable<S>> = {
    ...program,
    start(context, config) {
      const state = program.start(context, config)
      // A program that has exited during its start binds nothing.
      if (health && isObject(config) && context.conditionOf(context.self))
        bindPorts(context, config, (config["healthPorts"] as number[] | undefined) ?? health.ports)
      return state
    },
    handle(state, body, context) {
      if (isProcessRequest(body) && body.type === "container/get" && overload?.isOverloaded(state)) {
        const at = (context.now + 1 + overload.waitOf(state, context.now)) as Micros
        context.send(context.self, context.incarnation, at, { type: "component/waited", request: body })
      } else if (body.type === "component/waited") respond(health, state, context, body.request)
      else if (isProcessRequest(body) && !isServed(health, body)) respond(health, state, context, body)
      else if (body.type === "process/impaired") {
        state.impaired = body.failing
        notifyHealthChange(context)
      }
      // A program without a graceful shutdown exits immediately with code 0.
      else if (body.type === "signal/term" && !program.graceful) context.exit(0)
      else {
        const before = healthBits(state)
        program.handle(state, body, context)
        if (healthBits(state) !== before) notifyHealthChange(context)
      }
    },
  }
  return contained
}

const isServed = <S>(health: Health<S> | undefined, request: ProcessRequest): boolean =>
  request.type === "container/request"
    ? health?.servesProtocols === true
    : request.type === "container/get" &&
      health?.servedPorts?.some((port) => request.binding.endsWith(`:${port}`)) === true

function bindPorts(context: Context, config: JsonObject, ports: readonly number[]): void {
  for (const address of addressesOf(config, ownAddress(context))) {
    const taken = ports.find((port) => !context.bind(portBinding(address, port)))
    if (taken === undefined) continue
    const error = `failed to create listener: failed to listen on ${address}:${taken}: listen tcp ${address}:${taken}: bind: address already in use`
    klog(context, { container: textAt(config, "container") }, "E", commandFailed(error))
    return context.exit(1)
  }
}

/** The addresses to bind: the Pod IP, plus loopback if that is the host's IP. None outside a container. */
const addressesOf = ({ address }: JsonObject, own: string): readonly string[] =>
  typeof address !== "string" ? [] : address === own ? [address, "127.0.0.1"] : [address]

function notifyHealthChange(context: Context): void {
  const message: AnswersChanged = { type: "answers/changed", binding: processWatch, actor: context.self }
  if (context.parent !== undefined) notifyLocally(context, message)
}

function respond<S>(
  health: Health<S> | undefined,
  state: Impairable<S>,
  context: Context,
  request: ProcessRequest,
): void {
  if (health?.serve?.(state, context, request)) return
  // Every exec fails, because the component's image has no shell or other executables.
  if (request.type === "container/exec" && (request.session || request.isProbeOrHook))
    return respondToRequest(context, request, { type: "missing", file: request.argv[0] ?? "" })
  if (request.type === "container/exec")
    return respondToRequest(context, request, {
      type: "exited",
      code: 126,
      output: `exec: "${request.argv[0] ?? ""}": executable file not found in $PATH\n`,
    })
  if (request.type === "container/connect") return respondToRequest(context, request, { type: "connected" })
  if (request.type !== "container/get") return
  const isProbe = !request.passage && request.agent.startsWith("kube-probe/")
  if (health?.secure && (request.passage || isProbe) && !request.tls)
    return respondToRequest(context, request, {
      type: "http",
      status: 400,
      body: "Client sent an HTTP request to an HTTPS server.\n",
    })
  if (health?.needsCredentials?.(state))
    return respondToRequest(context, request, { type: "http", status: 401, body: "Unauthorized\n" }, true)
  const isHealthy = health?.paths[request.path.replace(/[?#].*$/, "")]
  if (!isHealthy && request.tls && !isProbe)
    return respondToRequest(context, request, {
      type: "http",
      status: 501,
      body: `not simulated: this port serves only ${Object.keys(health?.paths ?? {}).join(", ")}\n`,
    })
  if (!isHealthy) return respondToRequest(context, request, { type: "http", status: 404, body: "404 page not found\n" })
  respondToRequest(
    context,
    request,
    isHealthy(state) && !(state.impaired && request.path.startsWith("/ready"))
      ? { type: "http", status: 200, body: "ok" }
      : { type: "http", status: health?.failureStatus ?? 500, body: "check failed\n" },
    !health?.overload?.isOverloaded(state),
  )
}
