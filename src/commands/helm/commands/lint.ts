import { goQuote } from "../../../core/api/go-text.ts"
import { isLabel, isLabel1035, isPathSegment, isSubdomain, type Format } from "../../../core/api/names.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { print, type Run } from "../../../machine/command-kit/effects.ts"
import { errorMessage } from "../../../machine/command-kit/error-context.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import type { Flags } from "../../../machine/command-kit/flags.ts"
import { own, stringAt, valueAt } from "../../../machine/command-kit/mutable.ts"
import type { ValueMap } from "../../../machine/command-kit/go-template/values.ts"
import { switches, type Subcommand } from "../../../machine/command-kit/subcommands.ts"
import type { FileTree } from "../archive.ts"
import { loadChart, parseMetadata, parseYamlMap, readChartFiles, templatesOf } from "../chart.ts"
import { namespaceOf, offlineCapabilities } from "../cluster.ts"
import { splitManifest } from "../manifest.ts"
import { missingDependencies } from "../prepare.ts"
import { render } from "../render.ts"
import { checkSchemas } from "../schema.ts"
import { parseVersion } from "../semver.ts"
import { userValues, valueFlags, withEnabledSubcharts } from "../values.ts"

interface Finding {
  readonly severity: "INFO" | "WARNING" | "ERROR"
  readonly path: string
  readonly message: string
}

type Report = (severity: Finding["severity"], path: string, message: string) => void

function lintMetadata(text: string, report: Report): void {
  const metadata = parseMetadata(text)
  const [apiVersion, version] = [stringAt(metadata, "apiVersion"), stringAt(metadata, "version")]
  const error = (message: string): void => report("ERROR", "Chart.yaml", message)
  if (!metadata["name"]) error("name is required")
  if (apiVersion !== "v1" && apiVersion !== "v2")
    error(
      `apiVersion ${apiVersion === "" ? "is required" : `'${apiVersion}' is not valid`}. The value must be either "v1" or "v2"`,
    )
  for (const field of ["version", "appVersion"])
    if (typeof parseYamlMap(text, "Chart.yaml")[field] === "number")
      error(`${field} should be of type string but it's of type float64`)
  if (!parseVersion(version))
    error(version === "" ? "version is required" : `version '${version}' is not a valid SemVer`)
  if (!metadata["icon"]) report("INFO", "Chart.yaml", "icon is recommended")
  if (!/^\d+\.\d+\.\d+([-+]|$)/.test(version))
    report("WARNING", "Chart.yaml", `version '${version}' is not a valid SemVerV2`)
}

const nameFormats: Readonly<Record<string, Format>> = {
  Service: isLabel1035,
  Namespace: isLabel,
  Role: isPathSegment,
  ClusterRole: isPathSegment,
  RoleBinding: isPathSegment,
  ClusterRoleBinding: isPathSegment,
}

function lintObject(object: JsonObject, path: string, report: Report): void {
  if (Object.keys(object).length === 0) return
  const [kind, name] = [stringAt(object, "kind"), stringAt(object, "metadata", "name")]
  const [reason] = (own(nameFormats, kind) ?? isSubdomain)(name)
  if (reason !== undefined)
    report(
      "WARNING",
      path,
      `object name does not conform to Kubernetes naming requirements: ${goQuote(name)}: metadata.name: Invalid value: ${goQuote(name)}: ${reason}`,
    )
  const hasSelector = ["matchLabels", "matchExpressions"].some(
    (field) => valueAt(object, "spec", "selector", field) !== undefined,
  )
  if (["Deployment", "ReplicaSet", "DaemonSet", "StatefulSet"].includes(kind) && !hasSelector)
    report("ERROR", path, `a ${kind} must contain matchLabels or matchExpressions, and ${goQuote(name)} does not`)
}

function* lintTemplates(files: FileTree, values: ValueMap, flags: Flags, report: Report): Run<void> {
  const chart = loadChart(files)
  yield* checkSchemas(chart, values, flags)
  const rendered = yield* render({
    chart: withEnabledSubcharts(chart, values),
    values,
    release: { name: "test-release", namespace: yield* namespaceOf(flags), revision: 1, isUpgrade: false },
    capabilities: offlineCapabilities(flags),
    linting: true,
  })
  for (const [path] of templatesOf(chart)) {
    const extension = /\.[^./]*$/.exec(path)?.[0] ?? ""
    if (![".yaml", ".yml", ".tpl", ".txt"].includes(extension))
      report("ERROR", path, `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`)
    if (extension !== ".yaml") continue
    try {
      for (const text of splitManifest(rendered.get(`${chart.name}/${path}`) ?? ""))
        lintObject(parseYamlMap(text, "unable to parse YAML"), path, report)
    } catch (error) {
      report("ERROR", path, errorMessage(error))
    }
  }
  const missing = missingDependencies(chart)
  if (missing.length > 0)
    report("WARNING", "charts/", `chart directory is missing these dependencies: ${missing.join(",")}`)
}

function* findingsOf(files: FileTree, values: ValueMap, flags: Flags): Run<Finding[]> {
  const findings: Finding[] = []
  const report: Report = (severity, path, message) => void findings.push({ severity, path, message })
  let checking = "Chart.yaml"
  try {
    lintMetadata(files.get("Chart.yaml") ?? "", report)
    checking = "values.yaml"
    if (!files.has("values.yaml")) report("INFO", checking, "file does not exist")
    parseYamlMap(files.get("values.yaml") ?? "", "unable to parse YAML")
    checking = "templates/"
    yield* lintTemplates(files, values, flags, report)
  } catch (error) {
    report("ERROR", checking, errorMessage(error))
  }
  return findings
}

export const lint: Subcommand = {
  name: "lint",
  usage: "PATH",
  summary: "Check a chart for mistakes",
  args: [0, Infinity],
  flags: [...valueFlags, ...switches("strict", "skip-schema-validation"), { name: "kube-version", type: "text" }],
  *run(invocation) {
    const { args, flags } = invocation
    const paths = args.length > 0 ? args : ["."]
    const values = yield* userValues(invocation)
    const fatal = flags.bool("strict") ? ["ERROR", "WARNING"] : ["ERROR"]
    let failed = 0
    for (const path of paths) {
      const files = yield* readChartFiles(path)
      const findings = files?.has("Chart.yaml") ? yield* findingsOf(files, values, flags) : undefined
      const lines = findings?.map((finding) => `[${finding.severity}] ${finding.path}: ${finding.message}\n`) ?? [
        `Error unable to check Chart.yaml file in chart: stat ${path}/Chart.yaml: no such file or directory\n`,
      ]
      yield* print(`==> Linting ${path}\n${lines.join("")}\n`)
      if (findings?.some(({ severity }) => fatal.includes(severity)) ?? true) failed++
    }
    const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`
    if (failed > 0) throw commandError(summary)
    yield* print(`${summary}\n`)
  },
}
