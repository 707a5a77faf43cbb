// One revision of a release, in the JSON format that Helm stores.
import { base64 } from "../../core/base/base64.ts"
import { parseInstant } from "../../core/base/instant.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { instantNow, type Run } from "../../machine/command-kit/effects.ts"
import { stringAt } from "../../machine/command-kit/mutable.ts"
import { plainFilesOf, templatesOf, type Chart } from "./chart.ts"
import { formatGoTime, layouts } from "./functions/time.ts"

export type ReleaseStatus =
  | "deployed"
  | "superseded"
  | "failed"
  | "uninstalled"
  | "uninstalling"
  | "pending-install"
  | "pending-upgrade"
  | "pending-rollback"

export type Hook = {
  readonly name: string
  readonly kind: string
  readonly path: string
  readonly manifest: string
  readonly events: readonly string[]
  last_run: { readonly started_at?: string; readonly completed_at?: string; readonly phase: string }
  readonly weight?: number
  readonly delete_policies?: readonly string[]
}

type StoredFile = { readonly name: string; readonly data: string }

export type Release = {
  readonly name: string
  readonly info: {
    readonly first_deployed: string
    readonly last_deployed: string
    deleted?: string
    description: string
    status: ReleaseStatus
    readonly notes?: string
  }
  readonly chart: {
    readonly metadata: JsonObject
    readonly templates: readonly StoredFile[]
    readonly values: JsonObject | null
    readonly files: readonly StoredFile[]
  }
  /** The user's values. */
  readonly config?: JsonObject
  readonly manifest?: string
  readonly hooks?: readonly Hook[]
  readonly version: number
  readonly namespace: string
  /** Server-side or client-side apply. */
  readonly apply_method?: "ssa" | "csa"
}

const storedFiles = (files: Iterable<readonly [string, string]>): StoredFile[] =>
  Array.from(files, ([name, text]) => ({ name, data: base64(text) }))

export const storedChart = (chart: Chart): Release["chart"] => ({
  metadata: chart.metadata,
  templates: storedFiles(templatesOf(chart)),
  values: chart.values,
  files: storedFiles(plainFilesOf(chart)),
})

/** Helm does not store subcharts, so this has only the chart's own defaults. */
export const chartOf = ({ chart: { metadata, values } }: Release): Chart => ({
  name: stringAt(metadata, "name"),
  version: stringAt(metadata, "version"),
  metadata,
  values: values ?? {},
  files: new Map(),
  dependencies: [],
  subcharts: [],
})

export function* timestamp(): Run<string> {
  return formatGoTime(yield* instantNow(), layouts.rfc3339)
}

export function shownTime(stored: string | undefined, layout: string = layouts.ansiC): string {
  const at = parseInstant(stored ?? "")
  return at === undefined ? "-" : formatGoTime(at, layout)
}

export function setStatus({ info }: Release, status: ReleaseStatus, description = info.description): void {
  info.status = status
  info.description = description
}
