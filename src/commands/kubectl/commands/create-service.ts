import { isPortName, isPortNumber, isSubdomain } from "../../../core/api/names.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Call, Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import type { Flag } from "../../../machine/command-kit/flags.ts"
import { createGenerated, omitEmpty, generatorFlags, metadataFor, oneName, requireFlags } from "../generate.ts"

const tcp: Flag = { name: "tcp", type: "list" }

/** `kubectl create service clusterip NAME --tcp=80:8080`; `--clusterip=None` creates a headless Service. */
export const createClusterIpService: Command = serviceCommand("clusterip", "ClusterIP", [
  tcp,
  { name: "clusterip", type: "text" },
])

/** `kubectl create service nodeport NAME --tcp=80:8080`. */
export const createNodePortService: Command = serviceCommand("nodeport", "NodePort", [
  tcp,
  { name: "node-port", type: "whole" },
])

/** `kubectl create service loadbalancer NAME --tcp=80:8080`. */
export const createLoadBalancerService: Command = serviceCommand("loadbalancer", "LoadBalancer", [tcp])

/** `kubectl create service externalname NAME --external-name=…`: creates a DNS alias for a host. */
export const createExternalNameService: Command = serviceCommand("externalname", "ExternalName", [
  tcp,
  { name: "external-name", type: "text" },
])

function serviceCommand(word: string, type: string, flags: readonly Flag[]): Command {
  return {
    name: `create service ${word}`,
    aliases: [`create svc ${word}`],
    flags: [...generatorFlags, ...flags],
    *run(call) {
      if (type === "ExternalName") requireFlags(call, "external-name")
      const name = oneName(call)
      yield* createGenerated(call, serviceOf(call, name, type), { errorPrefix: `failed to create ${type} service: ` })
    },
  }
}

function serviceOf(call: Call, name: string, type: string): JsonObject {
  const { flags } = call
  const [clusterIP, externalName, ports] = [flags.text("clusterip"), flags.text("external-name"), flags.list("tcp")]
  if (clusterIP !== "None" && ports.length === 0 && type !== "ExternalName")
    throw commandError("at least one tcp port specifier must be provided")
  if (type === "ExternalName" && isSubdomain(externalName).length > 0)
    throw commandError(`invalid service external name ${externalName}`)
  const app = { app: name }
  const nodePort = flags.int("node-port", 0)
  return {
    kind: "Service",
    apiVersion: "v1",
    metadata: metadataFor(call, name, { labels: app }),
    spec: omitEmpty({
      ports: ports.map((pair) => ({
        name: pair.replaceAll(":", "-"),
        protocol: "TCP",
        ...portsOf(pair),
        ...(nodePort === 0 ? {} : { nodePort }),
      })),
      selector: app,
      clusterIP,
      type,
      externalName,
    }),
    status: { loadBalancer: {} },
  }
}

/** Parses a `--tcp` value ("80", "80:8080" or "80:http") into `port` and `targetPort`. */
function portsOf(pair: string): JsonObject {
  const [first = "", second] = pair.split(":")
  const port = parsePort(first)
  if (second === undefined) return { port, targetPort: port }
  if (!/^[+-]?\d+$/.test(second)) {
    const reasons = isPortName(second)
    if (reasons.length > 0) throw commandError(reasons.join(","))
    return { port, targetPort: second }
  }
  const reasons = isPortNumber(Number(second))
  if (reasons.length > 0) throw commandError(reasons.join(","))
  return { port, targetPort: Number(second) }
}

/** Parses a port number, with Go's `strconv` error messages. Upstream: `ParsePort` in k8s.io/utils/net. */
function parsePort(text: string): number {
  const failed = (why: string): Error => commandError(`strconv.ParseUint: parsing ${goQuote(text)}: ${why}`)
  if (!/^\d+$/.test(text)) throw failed("invalid syntax")
  if (Number(text) > 65_535) throw failed("value out of range")
  return Number(text)
}
