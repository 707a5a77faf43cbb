// Turns a directory of a commit into manifests.
import type { Source } from "../../../core/api/argocd.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { applyMerge } from "../../../core/api/patch/json-merge.ts"
import { toYaml } from "../../../core/api/yaml-writer.ts"
import { readDocuments } from "../../../core/api/yaml.ts"
import { baseName } from "../../../core/base/base-name.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import { typeIn } from "../../../kubernetes/operator/resources.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { joinPath, pathFrom } from "../../../machine/command-kit/paths.ts"
import { helm } from "../../helm/helm.on-demand.ts"
import { matchesGlob } from "../../kubectl/glob.ts"
import { kustomize } from "../../kubectl/kustomize/tool.on-demand.ts"
import { kustomizationFileNames } from "../../kubectl/kustomize/kustomization.ts"
import { filesBelow, readFileOf, runTool, type Checkout } from "./checkout.ts"
import type { Rendered, RenderInput } from "./client.ts"

const resourcesMax = 500

function objectsIn(value: Json, origin: string): ApiObject[] {
  const invalid = (reason: string): Error => commandError(`Failed to unmarshal "${origin}": ${reason}`)
  const type = typeIn(value)
  if (!type || !isObject(value))
    throw invalid(textAt(value, "kind") ? "apiVersion is missing or invalid" : "Object 'Kind' is missing")
  if (Array.isArray(value["items"])) return listAt(value, "items").flatMap((item) => objectsIn(item, origin))
  const metadata = isObject(value["metadata"]) ? value["metadata"] : {}
  const mistyped = ["name", "generateName", "namespace"].find((field) => typeof (metadata[field] ?? "") !== "string")
  if (mistyped) throw invalid(`metadata.${mistyped} must be a string`)
  if (!isObject(metadata["annotations"] ?? {})) throw invalid("metadata.annotations must be a map")
  if (!Array.isArray(metadata["finalizers"] ?? [])) throw invalid("metadata.finalizers must be a list")
  return [{ ...value, ...type, metadata: { ...metadata, name: textAt(metadata, "name") } }]
}

function parseManifests(text: string, origin: string): ApiObject[] {
  const { documents, problem } = readDocuments(text)
  if (problem) throw commandError(`Failed to unmarshal "${origin}": yaml: line ${problem.line}: ${problem.message}`)
  return documents.flatMap(({ value }) => (value === null ? [] : objectsIn(value, origin)))
}

/** In these patterns, "*" also matches "/". */
const matchesFile = (pattern: string, path: string): boolean =>
  matchesGlob(pattern.replaceAll("/", "\0"), path.replaceAll("/", "\0"))

/** Other YAML files are skipped. A manifest with a mistake must not be, or its object would be pruned. */
function isManifest(text: string): boolean {
  if (text.includes("+argocd:skip-file-rendering")) return false
  const hasUsualFields = [/apiVersion"?:/, /kind"?:/, /metadata"?:/].every((field) => field.test(text))
  return hasUsualFields || readDocuments(text).documents.some(({ value }) => textAt(value, "kind") !== "")
}

function renderDirectory(checkout: Checkout, { recurse, include, exclude }: Source["directory"] = {}): ApiObject[] {
  const paths = filesBelow(checkout, checkout.directory)
    .filter((path) => /\.(ya?ml|json|jsonnet)$/.test(path) && (recurse || !path.includes("/")))
    .filter((path) => (!include || matchesFile(include, path)) && !(exclude && matchesFile(exclude, path)))
  return paths.flatMap((path) => {
    if (path.endsWith(".jsonnet")) throw commandError(`${path}: Jsonnet is not simulated`)
    const text = readFileOf(checkout, joinPath(checkout.directory, path)) ?? ""
    return isManifest(text) ? parseManifests(text, baseName(path)) : []
  })
}

function renderKustomization(checkout: Checkout, file: string, options: Source["kustomize"] = {}): ApiObject[] {
  const { images = [], replicas = [], patches = [], components = [], ...others } = options
  const run = (...argv: readonly string[]): string => runTool(checkout, "kustomize", kustomize, argv)
  const path = joinPath(checkout.directory, file)
  const written = readDocuments(readFileOf(checkout, path) ?? "").documents[0]?.value
  if (isObject(written) && Object.keys(options).length > 0) {
    const extended = (field: string, more: readonly Json[]): Json => [written[field] ?? [], more].flat()
    const overrides = Object.fromEntries(Object.entries(others).filter(([, value]) => value))
    const lists = { patches: extended("patches", patches), components: extended("components", components) }
    checkout.files.set(path, toYaml(applyMerge(written, { ...overrides, ...lists })))
  }
  for (const image of images) run("edit", "set", "image", image)
  for (const { name, count } of replicas) run("edit", "set", "replicas", `${name}=${count}`)
  return parseManifests(run("build", "."), file)
}

/** A comma separates assignments, except in a list. */
const escapeCommas = (value: string): string => (/^\{.*\}$/.test(value) ? value : value.replaceAll(/\\?,/g, "\\,"))

function renderChart(checkout: Checkout, { name, namespace, source }: RenderInput): ApiObject[] {
  const {
    releaseName,
    valueFiles = [],
    ignoreMissingValueFiles,
    values,
    valuesObject,
    parameters = [],
    skipCrds,
  } = source.helm ?? {}
  const files = valueFiles.filter(
    (file) => !ignoreMissingValueFiles || checkout.files.has(pathFrom(checkout.directory, file)),
  )
  const inline = valuesObject ? toYaml(valuesObject) : values
  if (inline) {
    const path = "/tmp/argocd-values.yaml"
    checkout.files.set(path, inline)
    files.push(path)
  }
  const argv = [
    ["template", releaseName || name, ".", "--namespace", namespace || "default"],
    ...parameters.map((each) => [
      each.forceString ? "--set-string" : "--set",
      `${each.name}=${escapeCommas(each.value ?? "")}`,
    ]),
    ...files.map((file) => ["--values", file]),
    skipCrds ? [] : ["--include-crds"],
  ]
  return parseManifests(runTool(checkout, "helm", helm, argv.flat()), "Chart.yaml")
}

function renderByType(checkout: Checkout, input: RenderInput, files: readonly string[]): Omit<Rendered, "commit"> {
  const { source } = input
  const settings = { Kustomize: source.kustomize, Helm: source.helm, Directory: source.directory }
  const hasSetting = (options: object = {}): boolean => Object.values(options).some(Boolean)
  const declared = Object.entries(settings).flatMap(([type, options]) => (hasSetting(options) ? type : []))
  if (declared.length > 1) throw commandError(`multiple application sources defined: ${declared.join(",")}`)
  const kustomization = kustomizationFileNames.find((name) => files.includes(name))
  const type = declared[0] ?? (kustomization ? "Kustomize" : files.includes("Chart.yaml") && "Helm")
  if (type === "Helm") return { sourceType: type, manifests: renderChart(checkout, input) }
  if (type === "Kustomize")
    return { sourceType: type, manifests: renderKustomization(checkout, kustomization ?? "", source.kustomize) }
  return { sourceType: "Directory", manifests: renderDirectory(checkout, source.directory) }
}

export function render(checkout: Checkout, input: RenderInput): Omit<Rendered, "commit"> {
  const { path = "" } = input.source
  if (path.startsWith("/")) throw commandError(`${path}: app path is absolute`)
  if (joinPath(path).split("/")[0] === "..") throw commandError(`${path}: app path outside root`)
  if (checkout.files.has(checkout.directory)) throw commandError(`${path}: app path is not a directory`)
  const files = filesBelow(checkout, checkout.directory)
  if (files.length === 0 && checkout.directory !== "/") throw commandError(`${path}: app path does not exist`)
  if (files.some((file) => file.startsWith(".argocd-source")))
    throw commandError(".argocd-source.yaml is not simulated")
  if (/\$\{?ARGOCD_/.test(JSON.stringify(input.source)))
    throw commandError("the build environment ($ARGOCD_APP_NAME and others) is not simulated")
  const rendered = renderByType(checkout, input, files)
  if (rendered.manifests.length > resourcesMax)
    throw commandError(`more than ${resourcesMax} resources in an Application are not simulated`)
  return rendered
}
