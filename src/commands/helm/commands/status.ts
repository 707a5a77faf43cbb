import { goText } from "../../../core/api/go-values.ts"
import { collectionPath, objectPath, queryText } from "../../../core/api/path.ts"
import type { ResourceType } from "../../../core/api/resource-type.ts"
import { instantNow, print, type Run } from "../../../machine/command-kit/effects.ts"
import { compiledIn } from "../../kubectl/discovery.ts"
import { failureOf } from "../../../machine/command-kit/error-context.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import type { Flag } from "../../../machine/command-kit/flags.ts"
import { isFields, stringAt, valueAt } from "../../../machine/command-kit/mutable.ts"
import { tableIn, tableType, type Table } from "../../kubectl/print/table.ts"
import { tableStyle, tabulate } from "../../../machine/command-kit/tabwriter.ts"
import { switches, type Subcommand } from "../../../machine/command-kit/subcommands.ts"
import { openCluster, unlessMissing, type Cluster } from "../cluster.ts"
import { timeoutFlag, timeoutOf } from "../deploy.ts"
import { runHooks } from "../hooks.ts"
import { ownedTargets } from "../objects.ts"
import { outputFlag, printAs, releaseText } from "../output.ts"
import type { Release } from "../release.ts"
import { findRelease, updateRecord } from "../storage.ts"

export const revisionFlag: Flag = { name: "revision", type: "whole" }

const kindsWithPods = ["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job"]

/** The live objects of a release and their Pods, as the API server's tables. */
function* resourcesText(cluster: Cluster, release: Release): Run<string> {
  const sections = new Map<string, Table>()
  function* add({ version, kind }: ResourceType, suffix: string, path: string): Run<void> {
    const body = unlessMissing(yield* cluster.client.fetch(path, tableType))
    if (body === undefined) return
    const { columns, rows } = tableIn(body, yield* instantNow())
    const title = `${version}/${kind}${suffix}`
    if (rows.length > 0) sections.set(title, { columns, rows: [...(sections.get(title)?.rows ?? []), ...rows] })
  }
  const pods = compiledIn("v1", "Pod")
  for (const { type, namespace, name, object } of yield* ownedTargets(cluster, release, "release manifest")) {
    yield* add(type, "", objectPath(type, namespace, name))
    const labels = valueAt(object, "spec", "selector", "matchLabels")
    if (!kindsWithPods.includes(type.kind) || !isFields(labels)) continue
    const labelSelector = Object.keys(labels)
      .map((key) => `${key}=${stringAt(labels, key)}`)
      .join(",")
    yield* add(pods, "(related)", collectionPath(pods, namespace) + queryText({ labelSelector }))
  }
  return Array.from(sections, ([title, { columns, rows }]) => {
    const lines = [
      columns.map(({ name }) => name.toUpperCase()),
      ...rows.map(({ cells }) => cells.map((cell) => goText(cell, "<none>"))),
    ]
    const shown = lines.map((cells) => cells.filter((_, i) => columns[i]?.priority === 0).join("\t"))
    return `==> ${title}\n${tabulate(shown, tableStyle)}\n`
  }).join("")
}

export const status: Subcommand = {
  name: "status",
  usage: "RELEASE_NAME",
  summary: "Show the status and the live objects of a release",
  args: [1, 1],
  flags: [revisionFlag, outputFlag],
  *run({ args: [name = ""], flags }) {
    const cluster = yield* openCluster(flags)
    const release = yield* findRelease(cluster, name, flags.int("revision", 0))
    const { chart: _, ...withoutChart } = release
    yield* printAs(flags, withoutChart, releaseText(release, { resources: yield* resourcesText(cluster, release) }))
  },
}

export const test: Subcommand = {
  name: "test",
  usage: "[RELEASE]",
  summary: "Run the test hooks of a release",
  args: [1, 1],
  flags: [timeoutFlag, ...switches("logs")],
  *run({ args: [name = ""], flags }) {
    const cluster = yield* openCluster(flags)
    const release = yield* findRelease(cluster, name)
    const failure = yield* failureOf(runHooks(cluster, release, "test", timeoutOf(flags)))
    yield* updateRecord(cluster, release)
    yield* print(releaseText(release, { hideNotes: true }))
    const pods = (release.hooks ?? []).filter(({ kind, events }) => kind === "Pod" && events.includes("test"))
    for (const pod of flags.bool("logs") ? pods : []) {
      const log = yield* cluster.client.send(
        "GET",
        objectPath(compiledIn("v1", "Pod"), release.namespace, pod.name, "log"),
      )
      yield* print(`\nPOD LOGS: ${pod.name}\n${goText(log, "")}\n`)
    }
    if (failure !== undefined) throw commandError(failure)
  },
}
