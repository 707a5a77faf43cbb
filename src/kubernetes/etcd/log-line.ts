import type { JsonObject } from "../../core/base/json.ts"

/** A line that etcd writes to its container's log. */
export interface LogLine {
  readonly level: "info" | "warn" | "fatal" | "panic"
  readonly msg: string
  readonly fields: JsonObject
}

export const noLogLines: readonly LogLine[] = Object.freeze([])
