// `helmCharts` runs `helm template` and uses its output as resources.
import { readFolder, type Run } from "../../../machine/command-kit/effects.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { isFields, own, type Fields } from "../../../machine/command-kit/mutable.ts"
import { pathFrom } from "../../../machine/command-kit/paths.ts"
import type { HelmChart } from "./kustomization.ts"
import { loadFile, type HelmProgram, type Root } from "./loader.ts"
import { parseYaml } from "./parse.ts"
import { newResource, parseObjects, type Resource } from "./resource.ts"

function merged(base: unknown, overrides: unknown): unknown {
  if (!isFields(base) || !isFields(overrides)) return overrides === undefined ? base : overrides
  const keys = new Set([...Object.keys(base), ...Object.keys(overrides)])
  return Object.fromEntries(Array.from(keys, (key) => [key, merged(own(base, key), own(overrides, key))]))
}

function* valuesOf(root: Root, { valuesFile, valuesInline, valuesMerge }: HelmChart, defaults?: string): Run<unknown> {
  const file = valuesFile ?? (valuesMerge === "merge" ? defaults : undefined)
  const fromFile = file ? (parseYaml(yield* loadFile(root, file), file)[0] ?? {}) : {}
  if (!valuesInline) return fromFile
  if (valuesMerge === "replace") return valuesInline
  return valuesMerge === "merge" ? merged(valuesInline, fromFile) : merged(fromFile, valuesInline)
}

/** Runs Helm and returns what it prints. */
function* outputOf(helm: HelmProgram, argv: readonly string[], stdin: string): Run<string> {
  const output = { stdout: "", stderr: "" }
  const program = helm({ argv, stdin })
  let step = program.next()
  while (!step.done) {
    const request = step.value
    if (request.type === "out") output[request.stream] += request.text
    step = program.next(request.type === "out" ? null : yield request)
  }
  if (step.value !== 0) throw commandError(`${output.stderr.trim()}: unable to run: 'helm ${argv.join(" ")}'`)
  return output.stdout
}

export function* inflateChart(root: Root, chart: HelmChart): Run<Resource[]> {
  const { helm } = root.options
  if (!helm) throw commandError("trouble configuring builtin HelmChartInflationGenerator: must specify --enable-helm")
  const { name, version, repo, chartHome = "charts" } = chart
  if (!name) throw commandError("chart name cannot be empty")
  const folder = repo && version ? `${chartHome}/${name}-${version}/${name}` : `${chartHome}/${name}`
  const isLocal = Array.isArray(yield* readFolder(pathFrom(root.path, folder)))
  if (!isLocal && !repo) throw commandError(`no repo specified for pull, no chart found at '${folder}'`)
  const flags: Fields = {
    ...(!isLocal && { repo, version }),
    namespace: chart.namespace,
    "kube-version": chart.kubeVersion,
    "api-versions": chart.apiVersions?.join(","),
    "include-crds": chart.includeCRDs,
    "skip-tests": chart.skipTests,
    "no-hooks": chart.skipHooks,
  }
  const argv = [
    "template",
    chart.releaseName || chart.nameTemplate || "release-name",
    isLocal ? pathFrom(root.path, folder) : name,
    ...["-", ...(chart.additionalValuesFiles ?? []).map((file) => pathFrom(root.path, file))].map(
      (file) => `--values=${file}`,
    ),
    ...Object.entries(flags).flatMap(([flag, value]) => (value ? [`--${flag}=${value as string}`] : [])),
  ]
  const values = yield* valuesOf(root, chart, isLocal ? `${folder}/values.yaml` : undefined)
  const manifest = yield* outputOf(helm, argv, JSON.stringify(values))
  return parseObjects(manifest, name).map((object) => ({ ...newResource(object), isFromHelm: true }))
}
