import { byText } from "../../../core/api/go-json.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { compileRegexp } from "../../../machine/command-kit/regexp.ts"
import { switches, type Subcommand } from "../../../machine/command-kit/subcommands.ts"
import { openCluster } from "../cluster.ts"
import { layouts } from "../functions/time.ts"
import { appVersionOf, chartLabel, outputFlag, printAs, table } from "../output.ts"
import { shownTime } from "../release.ts"
import { historyOf, listReleases, notFound } from "../storage.ts"

const statusFlags = ["deployed", "failed", "pending", "superseded", "uninstalled", "uninstalling"]
const defaultMax = 256

export const list: Subcommand = {
  name: "list",
  aliases: ["ls"],
  usage: "",
  summary: "List the releases of a namespace, whatever their status",
  args: [0, 0],
  flags: [
    { name: "all-namespaces", short: "A", type: "bool" },
    ...switches(...statusFlags, "no-headers"),
    { name: "short", short: "q", type: "bool" },
    { name: "date", short: "d", type: "bool" },
    { name: "reverse", short: "r", type: "bool" },
    { name: "filter", short: "f", type: "text" },
    { name: "selector", short: "l", type: "text" },
    { name: "max", short: "m", type: "whole" },
    { name: "offset", type: "whole" },
    { name: "time-format", type: "text" },
    outputFlag,
  ],
  *run({ flags }) {
    const cluster = yield* openCluster(flags)
    const filter = compileRegexp(flags.text("filter"), commandError)
    const all = yield* listReleases(
      cluster,
      flags.bool("all-namespaces") ? "" : cluster.namespace,
      flags.text("selector"),
    )
    const statuses = statusFlags.filter((status) => flags.bool(status))
    const latest = [...new Map(all.map((release) => [`${release.namespace}/${release.name}`, release])).values()]
    const sorted = (statuses.join() === "superseded" ? all : latest)
      .filter(({ name }) => filter.matcher(name).find())
      .filter(({ info }) => statuses.length === 0 || statuses.some((status) => info.status.startsWith(status)))
      .toSorted((a, b) =>
        flags.bool("date") ? byText(a.info.last_deployed, b.info.last_deployed) : byText(a.name, b.name),
      )
    const offset = flags.int("offset", 0)
    if (offset < 0) throw commandError("--offset must not be negative")
    const rows = (flags.bool("reverse") ? sorted.toReversed() : sorted)
      .slice(offset)
      .slice(0, flags.int("max", defaultMax) || undefined)
      .map((release) => ({
        name: release.name,
        namespace: release.namespace,
        revision: String(release.version),
        updated: shownTime(release.info.last_deployed, flags.text("time-format", layouts.default)),
        status: release.info.status,
        chart: chartLabel(release),
        app_version: appVersionOf(release),
      }))
    const names = rows.map(({ name }) => name)
    if (flags.bool("short")) return yield* printAs(flags, names, names.map((name) => `${name}\n`).join(""))
    const head = flags.bool("no-headers")
      ? []
      : [["NAME", "NAMESPACE", "REVISION", "UPDATED", "STATUS", "CHART", "APP VERSION"]]
    yield* printAs(flags, rows, table([...head, ...rows.map((row) => Object.values(row))]))
  },
}

export const history: Subcommand = {
  name: "history",
  aliases: ["hist"],
  usage: "RELEASE_NAME",
  summary: "List the revisions of a release",
  args: [1, 1],
  flags: [{ name: "max", type: "whole" }, outputFlag],
  *run({ args: [name = ""], flags }) {
    const revisions = yield* historyOf(yield* openCluster(flags), name)
    if (revisions.length === 0) throw commandError(notFound)
    const rows = revisions.slice(-flags.int("max", defaultMax)).map((release) => ({
      revision: release.version,
      updated: release.info.last_deployed,
      status: release.info.status,
      chart: chartLabel(release),
      app_version: appVersionOf(release),
      description: release.info.description,
    }))
    const cells = rows.map((row) => Object.values({ ...row, updated: shownTime(row.updated) }).map(String))
    yield* printAs(
      flags,
      rows,
      table([["REVISION", "UPDATED", "STATUS", "CHART", "APP VERSION", "DESCRIPTION"], ...cells]),
    )
  },
}
