// `helm get` prints the stored data of a revision. It never reads the live objects.
import { toYaml } from "../../../core/api/yaml-writer.ts"
import { print, type Run } from "../../../machine/command-kit/effects.ts"
import type { Flag, Flags } from "../../../machine/command-kit/flags.ts"
import type { Subcommand } from "../../../machine/command-kit/subcommands.ts"
import { openCluster } from "../cluster.ts"
import { hooksText } from "../manifest.ts"
import { allValuesOf, appVersionOf, outputFlag, printAs, releaseText } from "../output.ts"
import { chartOf, shownTime, type Release } from "../release.ts"
import { findRelease } from "../storage.ts"
import { revisionFlag } from "./status.ts"

const get = (
  part: string,
  summary: string,
  show: (release: Release, flags: Flags) => Run<void>,
  ownFlags: readonly Flag[] = [],
): Subcommand => ({
  name: `get ${part}`,
  usage: "RELEASE_NAME",
  summary,
  args: [1, 1],
  flags: [revisionFlag, ...ownFlags],
  *run({ args: [name = ""], flags }) {
    yield* show(yield* findRelease(yield* openCluster(flags), name, flags.int("revision", 0)), flags)
  },
})

function printValues(release: Release, flags: Flags): Run<void> {
  const values = flags.bool("all") ? allValuesOf(release) : (release.config ?? null)
  return printAs(flags, values, `${flags.bool("all") ? "COMPUTED" : "USER-SUPPLIED"} VALUES:\n${toYaml(values)}`)
}

function printMetadata(release: Release, flags: Flags): Run<void> {
  const { name, namespace, version: revision, info, apply_method: applyMethod = "csa" } = release
  const { name: chart, version } = chartOf(release)
  const deployedAt = shownTime(info.last_deployed, "2006-01-02T15:04:05Z07:00")
  const fields = {
    name,
    chart,
    version,
    appVersion: appVersionOf(release),
    namespace,
    revision,
    status: info.status,
    deployedAt,
    applyMethod,
  }
  const lines = Object.entries({
    ...fields,
    applyMethod: `${applyMethod === "ssa" ? "server" : "client"}-side apply`,
  }).map(([field, value]) => `${field.replace(/[A-Z]/, "_$&").toUpperCase()}: ${value}\n`)
  return printAs(flags, fields, lines.join(""))
}

export const getCommands: readonly Subcommand[] = [
  get("all", "Print everything about a revision", (release) =>
    print(releaseText(release, { debug: true, chart: true })),
  ),
  get("hooks", "Print the hooks of a revision", ({ hooks = [] }) => print(hooksText(hooks))),
  get("manifest", "Print the rendered manifest of a revision", ({ manifest = "" }) => print(`${manifest}\n`)),
  get("metadata", "Print the chart and status of a revision", printMetadata, [outputFlag]),
  get("notes", "Print the notes of a revision", ({ info }) => print(info.notes ? `NOTES:\n${info.notes}\n` : "")),
  get("values", "Print the values of a revision", printValues, [{ name: "all", short: "a", type: "bool" }, outputFlag]),
]
