// An ExternalName Service as a backend. Its name is resolved for each request; the real controller caches the answer.
import { parseAddress } from "../../../core/base/cidr.ts"
import { listAt, numberAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Context } from "../../../core/sim/types.ts"
import { filesOf, type ProcessConfig } from "../../../machine/containers/programs/contract.ts"
import { candidatesOf, parseResolvConf, type DnsResponse } from "../../../machine/net/resolver.ts"

export interface Target {
  readonly address: string
  readonly port: number
}

export const hostPortOf = ({ address, port }: Target): string => `${address}:${port}`

export interface ExternalBackend {
  readonly nameServer: string
  /** The names still to query. Empty once the lookup has ended. */
  readonly candidates: readonly string[]
  readonly port: number
  readonly endpoints: readonly Target[]
}

/** Undefined for any other Service. A port that the Ingress gives by number need not be one of the Service's. */
export function externalBackendOf(
  context: Context,
  process: ProcessConfig,
  service: JsonObject | undefined,
  requested: number | string,
): ExternalBackend | undefined {
  if (textAt(service, "spec", "type") !== "ExternalName") return undefined
  const listed = listAt(service, "spec", "ports").find(
    (each) => each["port"] === requested || each["name"] === requested,
  )
  const port = numberAt(listed, "targetPort") || numberAt(listed, "port") || Number(requested)
  if (!port) return undefined
  const name = textAt(service, "spec", "externalName")
  const resolver = parseResolvConf(filesOf(context, process).read("/etc/resolv.conf") ?? "")
  const backend = { nameServer: resolver.servers[0] ?? "127.0.0.1", port, candidates: [], endpoints: [] }
  return parseAddress(name)
    ? { ...backend, endpoints: [{ address: name, port }] }
    : { ...backend, candidates: candidatesOf(name, resolver) }
}

export const withResponse = (backend: ExternalBackend, { addresses }: DnsResponse): ExternalBackend => ({
  ...backend,
  candidates: addresses.length > 0 ? [] : backend.candidates.slice(1),
  endpoints: addresses.map((address) => ({ address, port: backend.port })),
})
