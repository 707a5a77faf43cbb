import { parseCidr } from "../../../core/base/cidr.ts"
import { textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import { blockOf } from "../../../machine/net/netfilter.ts"

/** Flannel's net-conf.json. */
export interface NetworkConfig {
  /** The CIDR that contains every node's Pod CIDR. */
  readonly network: string
  readonly backend: "vxlan" | "host-gw"
  readonly vni: number
  readonly port: number
  /** Whether peers are reached by plain routes. All machines share a subnet, so `DirectRouting` applies to all. */
  readonly isDirect: boolean
}

/** Linux's default, which is older than the standard port 4789. */
const defaultPort = 8_472

/** Returns an error message if the text is invalid. */
export function parseNetworkConfig(text: string): NetworkConfig | string {
  let value: Json
  try {
    value = JSON.parse(text) as Json
  } catch {
    return "error parsing subnet config: invalid JSON"
  }
  if (!isObject(value)) return "error parsing subnet config: not a JSON object"
  const network = textAt(value, "Network")
  if (network === "")
    return "error parsing subnet config: please define a correct Network parameter in the flannel config"
  if (parseCidr(network)?.family !== 4) return `error parsing subnet config: invalid CIDR address: ${network}`
  const backend = textAt(value, "Backend", "Type").toLowerCase() || "udp"
  if (backend !== "vxlan" && backend !== "host-gw")
    return `Orrery: the backend "${backend}" is not simulated: use vxlan or host-gw`
  const [vni, port] = [valueAt(value, ["Backend", "VNI"]) ?? 1, valueAt(value, ["Backend", "Port"]) || defaultPort]
  if (!isUpTo(vni, 2 ** 24 - 1) || !isUpTo(port, 65_535))
    return "error decoding VXLAN backend config: invalid VNI or Port"
  const isDirect = backend === "host-gw" || valueAt(value, ["Backend", "DirectRouting"]) === true
  return { network, backend, vni, port, isDirect }
}

const isUpTo = (value: Json, max: number): value is number =>
  typeof value === "number" && Number.isInteger(value) && value >= 0 && value <= max

export function containsCidr(outer: string, inner: string): boolean {
  const [a, b] = [blockOf(outer), blockOf(inner)]
  return a !== undefined && b !== undefined && a.from <= b.from && b.from + b.size <= a.from + a.size
}
