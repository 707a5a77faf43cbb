import type { Kernel } from "../../../core/sim/kernel.ts"
import { panelContent } from "../../../teaching/lessons/panels/content.ts"
import type { Panel, PanelContent } from "../../../teaching/lessons/panels/contract.ts"
import { lessonPath } from "../../../teaching/path/lesson-path.ts"
import type { Path, Track } from "../../../teaching/path/contract.ts"
import type { ClusterSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import type { Topology } from "../../../world/cluster/topology.ts"
import type { RequestLog } from "../../history/request-log.ts"
import { objectPath, pathOfRequest } from "../../paths/paths.on-demand.ts"
import type { RunPolicy } from "../../protocol/policy.ts"
import { apiRequestToShow } from "./api-request.ts"
import { triedTrack } from "./tried-track.ts"

export interface PanelSource {
  readonly kernel: Kernel
  readonly topology: Topology
  readonly can: Pick<RunPolicy["can"], "seeGates" | "seeRequestPaths" | "askWhy">
  readonly requestLog: Pick<RequestLog, "latest" | "toApiServer">
  /** The cluster or a copy of it, as far as the policy shows it. */
  readonly snapshotOf: (kernel: Kernel) => ClusterSnapshot
}

/** What a panel shows now, with the paths that the policy allows. */
export function readPanel(panel: Panel, source: PanelSource): PanelContent {
  const { kernel, topology, can, snapshotOf } = source
  const plain = panelContent(panel, kernel, topology)
  const seesRequests = can.seeGates && can.seeRequestPaths
  if (panel.path !== undefined) {
    const isOfObject = panel.path.includes("/")
    const isShown = isOfObject ? can.seeGates && can.askWhy : seesRequests
    if (!isShown) return { type: "hidden" }
    const path = isOfObject ? objectPath(panel.path, snapshotOf(kernel)) : requestPath(panel.path, source)
    return path ? { type: "path", path } : plain
  }
  if (panel.gates && plain.type !== "error")
    return can.seeGates ? { type: "path", path: lessonPath(plain.rows) } : { type: "hidden" }
  if (!panel.tries || !seesRequests || plain.type === "error") return plain
  const tracks = Object.entries(panel.tries).map(([label, line], i): Track | undefined => {
    const verdict = plain.rows[i]?.[1]
    const track = typeof verdict === "boolean" && triedTrack({ line, host: panel.host }, verdict, source, snapshotOf)
    // Each reading sends the request again, but to the reader it is the same one.
    return track ? { ...track, id: label, label } : undefined
  })
  if (!tracks.some(Boolean)) return plain
  return {
    type: "tracks",
    tracks: tracks.filter((track) => track !== undefined),
    rows: plain.rows.filter((_, i) => !tracks[i]),
  }
}

function requestPath(which: string, { kernel, requestLog, snapshotOf }: PanelSource): Path | undefined {
  const { all, latest } = requestLog.toApiServer
  const request = which === "api" ? apiRequestToShow(kernel, all, latest) : requestLog.latest
  const path = request && pathOfRequest(request, snapshotOf(kernel))
  if (!path || which === "api") return path
  // A page that reloads sends new requests, but to the reader they are the same one, which must not start again.
  return { tracks: path.tracks.map((track) => ({ ...track, id: JSON.stringify(track.label) })) }
}
