// The result when a CRI client (the kubelet, crictl, kubeadm) connects to an endpoint.
import { dockerSocket, runtimeAt, runtimes, socketAt } from "../../config/runtimes.ts"
import type { Context, ProcessFacts } from "../../../core/sim/types.ts"

type Machine = Pick<Context, "disk" | "processes">

/** Set while containerd runs without its CRI plugin. */
export const criDisabledKey = "runtime/cri-disabled"

export const dockerDown = `Cannot connect to the Docker daemon at unix:///var${dockerSocket}. Is the docker daemon running?`
export const deadlineExceeded = "rpc error: code = DeadlineExceeded desc = context deadline exceeded"

const unavailable = (why: string): string => `rpc error: code = Unavailable desc = connection error: desc = "${why}"`

export const dialError = (path: string, why = "connection refused"): string =>
  unavailable(`transport: Error while dialing: dial unix ${path}: connect: ${why}`)

/** Undefined if the unit has never run. */
export const unitCondition = ({ processes }: Machine, unit: string): ProcessFacts["condition"] | undefined =>
  processes.find(({ name, parent }) => name === unit && parent === undefined)?.condition

/** The gRPC error of a call to that endpoint; undefined if a runtime answers there. */
export function connectionError(machine: Machine, endpoint: string): string | undefined {
  const path = endpoint.replace(/^unix:\/\//, "")
  if (socketAt(endpoint) === dockerSocket && unitCondition(machine, "docker") === "running")
    return unavailable("error reading server preface: http2: frame too large")
  const name = runtimeAt(endpoint)
  const conditions = name ? runtimes[name].units.map((unit) => unitCondition(machine, unit)) : []
  if (conditions[0] === undefined) return dialError(path, "no such file or directory")
  if (conditions[0] === "ended") return dialError(path)
  if (conditions.includes("hung")) return deadlineExceeded
  if (conditions.at(-1) !== "running") return `rpc error: code = Unknown desc = ${dockerDown}`
  return name === "containerd" && machine.disk.read(criDisabledKey)
    ? "rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService"
    : undefined
}

/** How a client reports that its first call failed. */
export const validationError = (endpoint: string, error: string): string =>
  `validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": ${error}`
