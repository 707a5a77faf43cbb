// The sandbox offers a view or a tool once its cluster has something for it to show. A scenario offers all of them,
// because a tab that appears would hint at the cause.
import type { DiagramView } from "../../teaching/lessons/contract.ts"

/** What a cluster can have beyond what it starts with. */
export const contentKinds = ["actions", "pods", "services", "requests", "namespaces", "monitoring"] as const
export type ContentKind = (typeof contentKinds)[number]

type Tool = "events" | "objects" | "traffic" | "browser"

const shownBy: Readonly<Record<ContentKind, readonly (DiagramView | Tool | "namespace-filter" | "next-event")[]>> = {
  actions: ["control-plane", "history", "sequence", "events", "objects", "next-event"],
  pods: ["application", "history", "events", "objects", "next-event"],
  services: ["application", "traffic", "browser"],
  requests: ["path", "traffic"],
  namespaces: ["namespace-filter"],
  monitoring: ["metrics"],
}

export const hasContentFor = (contents: readonly ContentKind[], viewOrTool: string): boolean =>
  viewOrTool === "cluster" || contents.some((kind) => shownBy[kind].some((each) => each === viewOrTool))
