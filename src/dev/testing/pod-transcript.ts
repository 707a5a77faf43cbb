import type { ContainerStatus, PodStatus } from "../../core/api/kinds/core/pod/types.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { changesAfter } from "../../world/cluster/observe.ts"
import type { ClusterScript } from "./transcript.ts"

/** Records the status changes and events of Pods as they are stored in etcd, at a resolution of 50 ms. */
export class PodTranscript {
  readonly script: ClusterScript
  #revision = 0
  readonly #updates = new Map<string, { readonly statuses: string[]; readonly events: string[] }>()

  constructor(script: ClusterScript) {
    this.script = script
    this.#collect()
  }

  /** Executes a script (see ClusterScript), with `run` in seconds or milliseconds. Returns the transcript. */
  execute(text: string): string {
    const lines: string[] = []
    for (const line of text.split("\n")) {
      const [, amount, unit] = /^run (\d+)(m?s)$/.exec(line) ?? []
      if (amount === undefined) this.script.execute(line)
      let left = Number(amount ?? 0) * (unit === "ms" ? 1 : 1_000)
      for (; left > 0; left -= 50) {
        this.script.execute(`run ${Math.min(50, left)}ms`)
        const at = ((this.script.world.now + 1) / 1_000_000).toFixed(2).padStart(7)
        lines.push(...this.#collect().map((entry) => `${at}  ${entry}`))
      }
    }
    return lines.join("\n")
  }

  /** The statuses and events that kubelets have reported for one Pod so far. */
  updatesOf(name: string): { readonly statuses: readonly string[]; readonly events: readonly string[] } {
    return this.#updates.get(name) ?? { statuses: [], events: [] }
  }

  #record(name: string, kind: "statuses" | "events", lines: readonly string[]): void {
    const known = this.#updates.get(name) ?? { statuses: [], events: [] }
    this.#updates.set(name, known)
    known[kind].push(...lines)
  }

  #collect(): string[] {
    const [kernel] = this.script.world.kernels
    if (!kernel) return []
    const { revision, changes } = changesAfter(kernel, this.#revision)
    this.#revision = revision
    return changes.flatMap(({ key, object, before }) => {
      const about = object?.["involvedObject"] as Record<string, string> | undefined
      const name = about?.["name"] ?? key.slice(key.lastIndexOf("/") + 1)
      if (key.startsWith("events/")) {
        const entries = object && about?.["kind"] === "Pod" ? [formatEvent(object)] : []
        this.#record(name, "events", entries)
        return entries
      }
      const entries = key.startsWith("pods/") ? formatPodChange(name, object, before) : []
      this.#record(name, "statuses", entries)
      return entries
    })
  }
}

/** Formats a Pod's Event as one line. */
export function formatEvent(event: JsonObject): string {
  const { name, fieldPath, uid } = event["involvedObject"] as Record<string, string>
  const count = Number(event["count"])
  const part = fieldPath === undefined ? "" : `/${fieldPath.replace(/^.*\{(.*)\}$/, "$1")}`
  const message = (event["message"] as string).replace(`(${uid})`, "(UID)")
  return `${name}${part} ${event["reason"] as string}${count > 1 ? ` x${count}` : ""}: ${message}`
}

/** Describes a change to a Pod. */
export function formatPodChange(
  name: string,
  object: JsonObject | undefined,
  before: JsonObject | undefined,
): string[] {
  if (!object) return [`${name} is gone`]
  if (!before) return [`${name} is created`]
  const previous = facts(before)
  const changed = Object.entries(facts(object))
    .filter(([key, value]) => previous[key] !== value)
    .map(([key, value]) => `${key} ${value}`)
  return changed.length === 0 ? [] : [`${name}: ${changed.join(", ")}`]
}

function facts(pod: JsonObject): Record<string, string> {
  const status = (pod["status"] ?? {}) as PodStatus
  const metadata = pod["metadata"] as JsonObject
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])]
  const deleted =
    metadata["deletionTimestamp"] === undefined
      ? {}
      : { grace: String(metadata["deletionGracePeriodSeconds"] as number) }
  return {
    ...deleted,
    phase: status.phase ?? "",
    ...Object.fromEntries(
      (status.conditions ?? []).map(({ type, status: value, reason }) => [
        type,
        `${value}${reason === undefined ? "" : `(${reason})`}`,
      ]),
    ),
    ...(status.podIP === undefined ? {} : { ip: status.podIP }),
    ...Object.fromEntries(containers.map((container) => [container.name, formatContainer(container)])),
  }
}

function formatContainer({ state, ready, restartCount }: ContainerStatus): string {
  const what = state?.running
    ? "running"
    : state?.terminated
      ? `ended(${state.terminated.exitCode} ${state.terminated.reason})`
      : (state?.waiting?.reason ?? "waiting")
  return `${what}${ready ? " ready" : ""}${restartCount > 0 ? ` restarts=${restartCount}` : ""}`
}
