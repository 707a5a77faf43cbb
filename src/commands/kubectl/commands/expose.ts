import { goQuote } from "../../../core/api/go-text.ts"
import type { Labels } from "../../../core/api/selectors.ts"
import { parseIntOrString } from "../../../core/base/intorstring.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Run } from "../../../machine/command-kit/effects.ts"
import { dryRunFlag, filenameFlags, outputFlag, type Call, type Command } from "../command.ts"
import { eachSubject, type Subject } from "../visitor.ts"
import { CommandError, messageForError, commandError, type Failure } from "../../../machine/command-kit/errors.ts"
import { canBeExposed, podLabelsOf, portsOf } from "../exposable.ts"
import type { Flag } from "../../../machine/command-kit/flags.ts"
import { createGenerated, omitEmpty, inKeyOrder, metadataFor } from "../generate.ts"
import { labelsFrom, overridden, overrideFlags } from "../overrides.ts"

const texts: readonly Flag[] = [
  "protocol",
  "port",
  "type",
  "load-balancer-ip",
  "selector",
  "target-port",
  "external-ip",
  "name",
  "session-affinity",
  "cluster-ip",
  "field-manager",
].map((name) => ({ name, type: "text" }))

/** `kubectl expose`: creates a Service for the Pods of an object. */
export const expose: Command = {
  name: "expose",
  flags: [
    ...filenameFlags,
    outputFlag,
    dryRunFlag,
    ...overrideFlags,
    ...texts,
    { name: "labels", short: "l", type: "text" },
    { name: "save-config", type: "bool" },
  ],
  *run(call) {
    // Here `--selector` sets the Service's selector. It does not select the objects to expose.
    yield* eachSubject({ ...call, flags: call.flags.without("selector") }, call.args, (subject) =>
      exposeOne(call, subject),
    )
  },
}

function* exposeOne(call: Call, { kind, name, object }: Subject): Run<Failure | undefined> {
  if (!canBeExposed(kind))
    return { type: "text", message: `cannot expose a ${kind.group === "" ? kind.kind : `${kind.kind}.${kind.group}`}` }
  try {
    const { flags } = call
    const selector =
      flags.text("selector") === ""
        ? introspected(() => podLabelsOf(object))
        : (labelsFrom(flags.text("selector")) as Labels)
    const known = portsOf(object)
    const requested = flags.text("port") === "" ? [...known.keys()].map(String) : flags.text("port").split(",")
    if (requested.length === 0 && flags.text("cluster-ip") !== "None")
      throw commandError("couldn't find port via --port flag or introspection")
    const labels =
      flags.text("labels") === "" ? (object.metadata.labels ?? {}) : (labelsFrom(flags.text("labels")) as Labels)
    const service = serviceOf(call, {
      name: flags.text("name") || name.slice(0, 63),
      selector,
      labels,
      requested,
      known,
    })
    yield* createGenerated(call, overridden(call, service), { done: "exposed", manager: "kubectl-expose" })
    return undefined
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    return error.failures[0]
  }
}

/**
 * Calls `read`, which derives a selector from the exposed object. If that fails, wraps the error in a message that
 * mentions `--selector`.
 */
function introspected<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    throw commandError(
      `couldn't retrieve selectors via --selector flag or introspection: ${error.failures.map(messageForError).join("")}`,
    )
  }
}

/** The inputs for building a Service. */
interface ServiceParams {
  readonly name: string
  readonly selector: Labels
  readonly labels: Labels
  /** The ports to expose, not yet parsed. */
  readonly requested: readonly string[]
  /** The ports that the exposed object declares, each with its protocols. */
  readonly known: ReadonlyMap<number, readonly string[]>
}

function serviceOf(call: Call, { name, selector, labels, requested, known }: ServiceParams): JsonObject {
  const { flags } = call
  if (Object.keys(selector).length === 0) throw commandError("selector must be specified")
  const target = flags.text("target-port")
  const ports = requested.flatMap((text, i) =>
    portsFor(text, requested.length > 1 ? `port-${i + 1}` : "", i, flags.text("protocol"), known),
  )
  const affinity = flags.text("session-affinity")
  if (!["", "None", "ClientIP"].includes(affinity)) throw commandError(`unknown session affinity: ${affinity}`)
  const type = flags.text("type")
  return {
    kind: "Service",
    apiVersion: "v1",
    metadata: metadataFor(call, name, Object.keys(labels).length > 0 ? { labels: inKeyOrder(labels) } : {}),
    spec: omitEmpty({
      ports: ports.map((port) => ({
        ...port,
        targetPort: target === "" ? (port["port"] ?? 0) : parseIntOrString(target),
      })),
      selector: inKeyOrder(selector),
      clusterIP: flags.text("cluster-ip"),
      type,
      externalIPs: flags.text("external-ip") === "" ? [] : [flags.text("external-ip")],
      sessionAffinity: affinity,
      loadBalancerIP: type === "LoadBalancer" ? flags.text("load-balancer-ip") : "",
    }),
    status: { loadBalancer: {} },
  }
}

/** The Service ports for one port number: one per protocol. */
function portsFor(
  text: string,
  name: string,
  index: number,
  protocolFlag: string,
  known: ServiceParams["known"],
): readonly JsonObject[] {
  if (!/^[+-]?\d+$/.test(text)) throw commandError(`strconv.Atoi: parsing ${goQuote(text)}: invalid syntax`)
  const port = Number(text)
  const protocols = protocolFlag === "" ? (known.get(port) ?? ["TCP"]) : [protocolFlag]
  if (protocols.length === 1) return [omitEmpty({ name, protocol: protocols[0], port })]
  return protocols.map((protocol) => ({ name: `port-${index + 1}-${protocol.toLowerCase()}`, protocol, port }))
}
