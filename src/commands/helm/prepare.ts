// Builds a revision that is ready to deploy from a chart and values.
import { goQuote } from "../../core/api/go-text.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { Run } from "../../machine/command-kit/effects.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flag, Flags } from "../../machine/command-kit/flags.ts"
import { stringAt } from "../../machine/command-kit/mutable.ts"
import { toJson, type ValueMap } from "../../machine/command-kit/go-template/values.ts"
import type { FileTree } from "./archive.ts"
import { kubeVersionText } from "./built-in-objects.ts"
import { loadChart, type Chart } from "./chart.ts"
import { capabilitiesOf, lookUp, offlineCapabilities, type Cluster } from "./cluster.ts"
import { updateDependencies } from "./dependencies.ts"
import { applyMethodOf, dryRunOf } from "./deploy.ts"
import { manifestText, sortRendered } from "./manifest.ts"
import { storedChart, timestamp, type Release } from "./release.ts"
import { render, type RenderInput } from "./render.ts"
import { chartFlags, locateChart } from "./repository.ts"
import { checkSchemas } from "./schema.ts"
import { satisfies } from "./semver.ts"
import { isReleaseName } from "./storage.ts"
import { valueFlags, withEnabledSubcharts } from "./values.ts"

export const renderFlags: readonly Flag[] = [
  ...valueFlags,
  ...chartFlags,
  { name: "dependency-update", type: "bool" },
  { name: "skip-schema-validation", type: "bool" },
]

export const missingDependencies = ({ dependencies, subcharts }: Chart): string[] =>
  dependencies.map(({ name }) => name).filter((name) => !subcharts.some((subchart) => subchart.name === name))

export function* installableChart(reference: string, flags: Flags): Run<Chart> {
  let chart = loadChart(yield* locateChart(reference, flags))
  if (flags.bool("dependency-update") && missingDependencies(chart).length > 0) {
    yield* updateDependencies(reference)
    chart = loadChart(yield* locateChart(reference, flags))
  }
  if (chart.metadata["type"] === "library") throw commandError("library charts are not installable")
  const missing = missingDependencies(chart)
  if (missing.length > 0)
    throw commandError(
      `an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing.join(", ")}`,
    )
  return chart
}

export function checkReleaseName(name: string): void {
  if (isReleaseName(name)) return
  throw commandError(
    `release name check failed: release name ${goQuote(name)}: invalid release name, must match regex ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$ and the length must not be longer than 53`,
  )
}

export interface Request {
  readonly chart: Chart
  readonly values: ValueMap
  readonly release: RenderInput["release"]
  readonly flags: Flags
  /** Undefined to render without a cluster. */
  readonly cluster: Cluster | undefined
}

export function* renderChart({ chart, values, release, flags, cluster }: Request): Run<FileTree> {
  const capabilities = cluster ? yield* capabilitiesOf(cluster) : offlineCapabilities(flags)
  const required = stringAt(chart.metadata, "kubeVersion")
  if (required !== "" && !satisfies(capabilities.kubeVersion, required))
    throw commandError(
      `chart requires kubeVersion: ${required} which is incompatible with Kubernetes ${kubeVersionText(capabilities.kubeVersion)}`,
    )
  const input = { chart: withEnabledSubcharts(chart, values), values, release, capabilities }
  return yield* render(
    cluster && dryRunOf(flags) !== "client" ? { ...input, lookup: (key) => lookUp(cluster, key) } : input,
  )
}

/** A pending revision. `earlier` is the one that an upgrade starts from. */
export function* prepareRelease(request: Request, earlier?: Release): Run<Release> {
  const { chart, values, release, flags } = request
  yield* checkSchemas(chart, values, flags)
  const { documents, hooks, notes } = sortRendered(chart, yield* renderChart(request))
  const now = yield* timestamp()
  return {
    name: release.name,
    info: {
      first_deployed: earlier?.info.first_deployed ?? now,
      last_deployed: now,
      description: earlier ? "Preparing upgrade" : "Initial install underway",
      status: earlier ? "pending-upgrade" : "pending-install",
      ...(notes === "" ? {} : { notes }),
    },
    chart: storedChart(chart),
    ...(Object.keys(values).length === 0 ? {} : { config: toJson(values) as JsonObject }),
    manifest: manifestText(documents, flags.bool("hide-secret")),
    ...(hooks.length === 0 ? {} : { hooks }),
    version: release.revision,
    namespace: release.namespace,
    apply_method: applyMethodOf(flags, earlier),
  }
}
