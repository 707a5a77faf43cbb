// Helm's tables and its description of a release.
import { goJsonOfType } from "../../core/api/go-json.ts"
import { toYaml } from "../../core/api/yaml-writer.ts"
import type { Json } from "../../core/base/json.ts"
import { print, type Run } from "../../machine/command-kit/effects.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flag, Flags } from "../../machine/command-kit/flags.ts"
import { stringAt } from "../../machine/command-kit/mutable.ts"
import { toJson } from "../../machine/command-kit/go-template/values.ts"
import { hooksText } from "./manifest.ts"
import { chartOf, shownTime, type Release } from "./release.ts"
import { asValues, computedValues } from "./values.ts"

export const outputFlag: Flag = { name: "output", short: "o", type: "text" }

export function formatOf(flags: Flags): "table" | "json" | "yaml" {
  const format = flags.text("output", "table")
  if (format === "table" || format === "json" || format === "yaml") return format
  throw commandError(`invalid argument "${format}" for "-o, --output" flag: invalid format type`)
}

/** Prints `data` in the `-o` format, and `text` by default. */
export function printAs(flags: Flags, data: Json, text: string): Run<void> {
  const format = formatOf(flags)
  return print(format === "table" ? text : format === "yaml" ? toYaml(data) : `${goJsonOfType(data)}\n`)
}

/** Helm pads every cell to the width of its column, and separates cells with a tab. */
export function table(rows: readonly (readonly string[])[]): string {
  const cells = rows.flatMap((row) => {
    const lines = row.map((cell) => cell.split("\n"))
    const height = Math.max(...lines.map(({ length }) => length))
    return Array.from({ length: height }, (_, i) => lines.map((cell) => cell[i] ?? ""))
  })
  const widths = (cells[0] ?? []).map((_, column) => Math.max(...cells.map((row) => row[column]?.length ?? 0)))
  return cells.map((row) => `${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join("\t")}\n`).join("")
}

export const chartLabel = ({ chart }: Release): string =>
  `${stringAt(chart.metadata, "name")}-${stringAt(chart.metadata, "version")}`
export const appVersionOf = ({ chart }: Release): string => stringAt(chart.metadata, "appVersion")

export const allValuesOf = (release: Release): Json =>
  toJson(computedValues(chartOf(release), asValues(release.config ?? {})))

export const dryRunDescription = "Dry run complete"

interface Details {
  /** Adds the values, hooks and manifest. */
  readonly debug?: boolean
  readonly chart?: boolean
  readonly hideNotes?: boolean
  readonly resources?: string
}

function testsText({ hooks = [] }: Release): string {
  const tests = hooks.filter(({ events }) => events.includes("test"))
  if (tests.length === 0) return "TEST SUITE: None\n"
  return tests
    .filter(({ last_run: run }) => run.started_at !== undefined)
    .map(
      ({ name, last_run: run }) =>
        `TEST SUITE:     ${name}\nLast Started:   ${shownTime(run.started_at)}\nLast Completed: ${shownTime(run.completed_at)}\nPhase:          ${run.phase}\n`,
    )
    .join("")
}

export function releaseText(release: Release, { debug, chart, hideNotes, resources }: Details): string {
  const { name, namespace, version, info, config = {}, hooks = [], manifest = "" } = release
  const { name: chartName, version: chartVersion } = chartOf(release)
  return [
    `NAME: ${name}\nLAST DEPLOYED: ${shownTime(info.last_deployed)}\nNAMESPACE: ${namespace}\nSTATUS: ${info.status}\nREVISION: ${version}\n`,
    chart ? `CHART: ${chartName}\nVERSION: ${chartVersion}\nAPP_VERSION: ${appVersionOf(release)}\n` : "",
    `DESCRIPTION: ${info.description}\n`,
    resources ? `RESOURCES:\n${resources}\n` : "",
    testsText(release),
    debug ? `USER-SUPPLIED VALUES:\n${toYaml(config)}\nCOMPUTED VALUES:\n${toYaml(allValuesOf(release))}\n` : "",
    debug || info.description === dryRunDescription ? `HOOKS:\n${hooksText(hooks)}MANIFEST:\n${manifest}\n` : "",
    info.notes && !hideNotes ? `NOTES:\n${info.notes.trim()}\n` : "",
  ].join("")
}

export const printRelease = (flags: Flags, release: Release): Run<void> =>
  printAs(flags, release, releaseText(release, { debug: flags.bool("debug"), hideNotes: flags.bool("hide-notes") }))
