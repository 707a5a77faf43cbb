import type { JsonObject } from "../../core/base/json.ts"
import { applyMerge } from "../../core/api/patch/json-merge.ts"
import { formatEvent, formatPodChange } from "./pod-transcript.ts"
import { traceText } from "./traces/files.ts"

/**
 * A Pod's creation, deletion or spec change by a client, from a recording of a real cluster. `t` is its time in
 * milliseconds since the start, and `line` is the equivalent request.
 */
export interface RecordedAction {
  readonly t: number
  readonly line: string
}

export interface PodRecording {
  readonly actions: readonly RecordedAction[]
  /** The updates of each Pod, in order. Statuses and events are separate, because they are written independently. */
  readonly updates: ReadonlyMap<string, PodUpdates>
}

export interface PodUpdates {
  readonly statuses: readonly string[]
  readonly events: readonly string[]
}

interface Line {
  readonly t: number
  readonly type?: "ADDED" | "MODIFIED" | "DELETED"
  readonly kind?: string
  readonly object?: string
  readonly by?: string
  readonly verb?: string
  readonly new?: JsonObject
  readonly was?: JsonObject
  readonly patch?: JsonObject
}

/** Reads a recording of a real kubelet's Pods. */
export function readPodRecording(name: string, until = Infinity): PodRecording {
  const text = traceText(`${name}.jsonl`)
  const objects = new Map<string, JsonObject>()
  const nodes = new Map<string, string>()
  const lines = text
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line) as Line)
    .filter(({ t }) => !(t > until))
  for (const { kind, patch, object = "" } of lines) {
    const node = (patch?.["spec"] as JsonObject | undefined)?.["nodeName"]
    if (kind === "Pod" && typeof node === "string") nodes.set(object, node)
  }
  const actions: RecordedAction[] = []
  const updates = new Map<string, { statuses: string[]; events: string[] }>()
  for (const line of lines) {
    if (line.kind !== "Pod" && line.kind !== "Event") continue
    const key = `${line.kind}/${line.object}`
    const before = objects.get(key) ?? line.was
    const after = line.new ?? (applyMerge(before ?? {}, line.patch ?? {}) as JsonObject)
    objects.set(key, after)
    if (line.kind === "Pod") takePod(line, before, after, nodes, actions, updates)
    else takeEvent(line, after, updates)
  }
  return { actions, updates }
}

function updatesOf(
  updates: Map<string, { statuses: string[]; events: string[] }>,
  name: string,
): { statuses: string[]; events: string[] } {
  const known = updates.get(name) ?? { statuses: [], events: [] }
  updates.set(name, known)
  return known
}

function takePod(
  line: Line,
  before: JsonObject | undefined,
  after: JsonObject,
  nodes: ReadonlyMap<string, string>,
  actions: RecordedAction[],
  updates: Map<string, { statuses: string[]; events: string[] }>,
): void {
  const { t, type, object = "", by = "" } = line
  const name = object.slice(object.indexOf("/") + 1)
  const path = "/api/v1/namespaces/default/pods"
  if (line.verb !== "create/binding")
    updatesOf(updates, name).statuses.push(...formatPodChange(name, type === "DELETED" ? undefined : after, before))
  if (type === "ADDED")
    actions.push({ t, line: `POST ${path} ${JSON.stringify(freshPod(name, after, nodes.get(object) ?? ""))}` })
  else if (by.startsWith("kubelet:")) return
  else if (line.verb === "delete" && type === "MODIFIED") {
    const grace = (after["metadata"] as JsonObject)["deletionGracePeriodSeconds"]
    actions.push({ t, line: `DELETE ${path}/${name} ${JSON.stringify({ gracePeriodSeconds: grace ?? 0 })}` })
  } else if (line.verb === "patch" && line.patch?.["spec"] !== undefined) {
    const containers = ((after["spec"] as JsonObject)["containers"] as readonly JsonObject[]).map(
      ({ name: container, image }) => ({ name: container, image }),
    )
    actions.push({ t, line: `PATCH ${path}/${name} ${JSON.stringify({ spec: { containers } })}` })
  }
}

/** The Pod as it was submitted, but already bound and without the token volume. */
function freshPod(name: string, { spec }: JsonObject, nodeName: string): object {
  const bare = (container: JsonObject): object => ({ ...container, volumeMounts: [] })
  const { volumes: _volumes, containers, initContainers, ...rest } = spec as JsonObject
  const lists = {
    containers: (containers as readonly JsonObject[]).map(bare),
    ...(initContainers === undefined ? {} : { initContainers: (initContainers as readonly JsonObject[]).map(bare) }),
  }
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name },
    spec: { ...rest, ...lists, serviceAccountName: "default", nodeName },
  }
}

function takeEvent(
  { by = "" }: Line,
  event: JsonObject,
  updates: Map<string, { statuses: string[]; events: string[] }>,
): void {
  if (by.startsWith("kubelet:"))
    updatesOf(updates, String((event["involvedObject"] as Record<string, string>)["name"])).events.push(
      comparable(formatEvent(event)),
    )
}

/**
 * Removes the parts of an Event's text that differ between runs: an image pull's duration and size, UIDs, and the
 * "docker.io/library/" prefix, which the container runtime in the recording did not add.
 */
export const comparable = (text: string): string =>
  text
    .replaceAll("docker.io/library/", "")
    .replace(/ in [\d.ms]+ \([\d.ms]+ including waiting\)\. Image size: \d+ bytes/, "")
    .replace(/\(uid-\d+\)/, "(UID)")
