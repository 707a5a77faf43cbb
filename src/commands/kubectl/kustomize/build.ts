import { toFoldedYaml } from "../../../core/api/yaml-writer.ts"
import type { Json } from "../../../core/base/json.ts"
import { isUrl, printError, readFile, readFolder, type Run } from "../../../machine/command-kit/effects.ts"
import { withContext } from "../../../machine/command-kit/error-context.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { childOf, isFields, valueAt } from "../../../machine/command-kit/mutable.ts"
import { absolutePath, joinPath, pathFrom } from "../../../machine/command-kit/paths.ts"
import {
  configurationOfDefinitions,
  defaultConfiguration,
  mergeConfigurations,
  noConfiguration,
  type FullConfiguration,
} from "./configuration.ts"
import { appendHash, generate } from "./generators.ts"
import { inflateChart } from "./helm-charts.ts"
import {
  decodeConfiguration,
  deprecationWarnings,
  kustomizationFileNames,
  parseKustomization,
  type Kustomization,
} from "./kustomization.ts"
import { isInline, loadFile, missingPath, refuseRepository, type BuildOptions, type Root } from "./loader.ts"
import { updateReferences } from "./name-references.ts"
import { inLegacyOrder } from "./order.ts"
import { parseYaml, withNulls } from "./parse.ts"
import { applyMergePatches, applyPatch } from "./patches.ts"
import { runPlugin } from "./plugins.ts"
import { applyReplacements } from "./replacements.ts"
import { append, idOf, newResource, parseObjects, type Resource } from "./resource.ts"
import { addAffix, addPairs, setImage, setNamespace, setReplicas } from "./transformers.ts"
import { addVars, bindVar, resolveVars, type BoundVar } from "./vars.ts"
import { publishedFolder, standInFor } from "../../../core/base/published-addons.ts"
import { kustomizeVersion } from "./version.ts"

/** What a kustomization and those below it have contributed. */
interface Accumulator {
  readonly resources: Resource[]
  readonly vars: BoundVar[]
  configuration: FullConfiguration
}

/** A kustomization and those that include it, outermost first. */
type Chain = readonly { readonly root: Root; readonly file: Kustomization }[]

const newAccumulator = (): Accumulator => ({ resources: [], vars: [], configuration: noConfiguration })

/** Builds the kustomization in a directory, and returns its objects as a YAML stream. */
export function* buildKustomization(path: string, options: BuildOptions = { restricted: true }): Run<string> {
  // The machine may have stand-ins for some published kustomizations, already built.
  if (standInFor(path) && !("problem" in (yield* readFolder(publishedFolder)))) {
    const text = yield* readFile(path.replace(/^(?=github)/, "https://"))
    if (typeof text === "string") return text
  }
  refuseRepository(path)
  const root = yield* openRoot(joinPath(path), options, [])
  const file = yield* readKustomization(root)
  const built = newAccumulator()
  yield* accumulate(built, root, file, [{ root, file }])
  const { resources, vars, configuration } = built
  for (const resource of resources) if (resource.needsHash) appendHash(resource)
  updateReferences(resources, configuration.nameReference)
  yield* resolveVars(resources, vars, configuration.varReference)
  for (const option of file.buildMetadata ?? []) addBuildMetadata(resources, root, option)
  const { order = "legacy", legacySortOptions } = file.sortOptions ?? {}
  if (order !== "legacy" && order !== "fifo")
    throw commandError("the field 'sortOptions.order' must be one of [fifo, legacy]")
  return (order === "fifo" ? resources : inLegacyOrder(resources, legacySortOptions))
    .filter((resource) => !isLocalConfig(resource))
    .map(outputOf)
    .join("---\n")
}

const ownLabels = { path: "metadata/labels", create: true }

function addBuildMetadata(resources: readonly Resource[], root: Root, option: string): void {
  if (option === "managedByLabel")
    return addPairs(resources, { "app.kubernetes.io/managed-by": `kustomize-${kustomizeVersion}` }, [ownLabels])
  if (option !== "originAnnotations") throw commandError(`the buildMetadata option "${option}" is not simulated`)
  for (const { object, origin } of resources) {
    if (!origin) throw commandError("originAnnotations for the output of a plugin or chart are not simulated")
    const path = isUrl(origin.path) ? origin.path : relativePath(root.absolute, origin.path)
    childOf(childOf(object, "metadata"), "annotations")["config.kubernetes.io/origin"] = origin.generator
      ? `configuredIn: ${path}\nconfiguredBy:\n  apiVersion: builtin\n  kind: ${origin.generator}\n`
      : `path: ${path}\n`
  }
}

function relativePath(from: string, to: string): string {
  const [start, end] = [from.split("/"), to.split("/")]
  const shared = [...start, ""].findIndex((name, i) => name !== end[i])
  return [...start.slice(shared).map(() => ".."), ...end.slice(shared)].join("/")
}

const isLocalConfig = ({ object }: Resource): boolean =>
  ![undefined, "false", false].includes(
    valueAt(object, "metadata", "annotations", "config.kubernetes.io/local-config") as string | boolean | undefined,
  )

/** Kustomize rewrites an object's own annotations, which makes strings of their values. */
function outputOf({ object }: Resource): string {
  const metadata = childOf(object, "metadata")
  const annotations = Object.entries(childOf(metadata, "annotations"))
  const asText = (value: unknown): string => (typeof value === "object" && value ? "" : `${value as string}`)
  if (annotations.length === 0) delete metadata["annotations"]
  else metadata["annotations"] = Object.fromEntries(annotations.map(([key, value = ""]) => [key, asText(value)]))
  return toFoldedYaml(withNulls(object) as Json)
}

function* openRoot(path: string, options: BuildOptions, chain: Chain): Run<Root> {
  const absolute = yield* absolutePath(path)
  if (typeof (yield* readFile(path)) === "string")
    throw commandError(`must build at directory: '${absolute}': file is not directory`)
  // A folder without files cannot be listed everywhere, but the current one always exists.
  if (path !== "." && !Array.isArray(yield* readFolder(path)))
    throw commandError(`must build at directory: not a valid directory: ${missingPath(absolute)}`)
  const inside = chain.map(({ root }) => root).find((root) => `${root.absolute}/`.startsWith(`${absolute}/`))
  if (inside)
    throw commandError(`cycle detected: candidate root '${absolute}' contains visited root '${inside.absolute}'`)
  return { path, absolute, options }
}

/** The path and text of the kustomization file in a directory. */
export function* findKustomization(directory: string): Run<{ readonly path: string; readonly text: string }> {
  const found = []
  for (const path of kustomizationFileNames.map((name) => joinPath(directory, name))) {
    const text = yield* readFile(path)
    if (typeof text === "string") found.push({ path, text })
  }
  const absolute = yield* absolutePath(directory)
  if (found.length > 1) throw commandError(`Found multiple kustomization files under: ${absolute}`)
  if (!found[0])
    throw commandError(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${absolute}'`,
    )
  return found[0]
}

function* readKustomization(root: Root): Run<Kustomization> {
  const file = parseKustomization((yield* findKustomization(root.path)).text)
  if (Object.keys(file).every((field) => field === "apiVersion" || field === "kind"))
    throw commandError("kustomization.yaml is empty")
  const { kind = "Kustomization" } = file
  const apiVersion = `kustomize.config.k8s.io/${kind === "Component" ? "v1alpha1" : "v1beta1"}`
  const invalid = (reason: string): Error =>
    commandError(`Failed to read kustomization file under ${root.absolute}:\n${reason}`)
  if (kind !== "Kustomization" && kind !== "Component") throw invalid("kind should be Kustomization or Component")
  if ((file.apiVersion ?? apiVersion) !== apiVersion) throw invalid(`apiVersion for ${kind} should be ${apiVersion}`)
  yield* printError(deprecationWarnings(file))
  return file
}

/** Adds a kustomization's resources and transforms them all. A component is given those of its parent. */
function* accumulate(built: Accumulator, root: Root, file: Kustomization, chain: Chain): Run<void> {
  const { resources } = built
  function* readDocument(path: string): Run<unknown> {
    return parseYaml(yield* loadFile(root, path), path)[0] ?? {}
  }
  const schemaPath = file.openapi?.["path"]
  if (schemaPath) root.options.openapi ??= yield* readDocument(schemaPath)
  for (const entry of [...(file.resources ?? []), ...(file.bases ?? [])])
    yield* withContext(`accumulating resources from '${entry}'`, addEntry(built, root, entry, chain))
  let own = defaultConfiguration
  for (const path of file.configurations ?? [])
    own = mergeConfigurations(own, decodeConfiguration(yield* readDocument(path)))
  built.configuration = mergeConfigurations(built.configuration, own)
  for (const path of file.crds ?? []) {
    const definitions = yield* readDocument(path)
    if (!isFields(definitions) || !Object.values(definitions).every(isFields))
      throw commandError(`loading CRDs [${path}]: unable to parse open API definition from '${path}'`)
    built.configuration = mergeConfigurations(built.configuration, configurationOfDefinitions(definitions))
  }
  const listed = resources.length
  for (const each of file.configMapGenerator ?? [])
    yield* generate(resources, root, "ConfigMap", each, file.generatorOptions)
  for (const each of file.secretGenerator ?? []) yield* generate(resources, root, "Secret", each, file.generatorOptions)
  for (const resource of resources.slice(listed))
    resource.origin = { path: `${root.absolute}/kustomization.yaml`, generator: `${idOf(resource).kind}Generator` }
  const namespace = chain.findLast((each) => each.file.namespace)?.file.namespace ?? ""
  for (const chart of file.helmCharts ?? [])
    for (const resource of yield* inflateChart(root, { namespace, ...file.helmGlobals, ...chart }))
      append(resources, resource)
  yield* runPlugins(resources, root, file.generators, chain)
  for (const entry of file.components ?? [])
    yield* withContext("accumulating components", addDirectory(built, root, entry, "Component", chain))
  yield* transform(built, root, file)
  yield* runPlugins(resources, root, file.transformers, chain)
  addVars(built.vars, file.vars?.map((each) => bindVar(each, resources)) ?? [])
}

/** The settings of plugins are loaded as resources are, so they may come from a kustomization. */
function* runPlugins(
  resources: Resource[],
  root: Root,
  entries: readonly string[] | undefined,
  chain: Chain,
): Run<void> {
  const plugins = newAccumulator()
  for (const entry of entries?.filter(isInline) ?? [])
    plugins.resources.push(...parseObjects(entry, "plugin").map((object) => newResource(object)))
  for (const entry of entries?.filter((each) => !isInline(each)) ?? [])
    yield* withContext(`accumulating resources from '${entry}'`, addEntry(plugins, root, entry, chain))
  for (const plugin of plugins.resources) yield* runPlugin(resources, root, plugin)
}

function* addEntry(built: Accumulator, root: Root, entry: string, chain: Chain): Run<void> {
  const added = newAccumulator()
  if (Array.isArray(yield* readFolder(pathFrom(root.path, entry))))
    yield* addDirectory(added, root, entry, "Kustomization", chain)
  else {
    const origin = { path: isUrl(entry) ? entry : pathFrom(root.absolute, entry) }
    for (const object of parseObjects(yield* loadFile(root, entry), entry, "resources"))
      added.resources.push({ ...newResource(object), origin })
  }
  for (const resource of added.resources) append(built.resources, resource)
  built.configuration = mergeConfigurations(built.configuration, added.configuration)
  addVars(built.vars, added.vars)
}

function* addDirectory(
  built: Accumulator,
  parent: Root,
  entry: string,
  expected: "Kustomization" | "Component",
  chain: Chain,
): Run<void> {
  refuseRepository(entry)
  const root = yield* openRoot(pathFrom(parent.path, entry), parent.options, chain)
  const file = yield* readKustomization(root)
  const { kind = "Kustomization" } = file
  if (kind !== expected)
    throw commandError(
      expected === "Component"
        ? `expected kind 'Component' for path '${root.absolute}' but got '${kind}'`
        : `expected kind != 'Component' for path '${root.absolute}'`,
    )
  yield* accumulate(built, root, file, [...chain, { root, file }])
}

/** The order is fixed, whatever the order of the fields in the file. */
function* transform({ resources, configuration }: Accumulator, root: Root, file: Kustomization): Run<void> {
  yield* applyMergePatches(resources, root, file.patchesStrategicMerge ?? [])
  for (const patch of file.patches ?? []) yield* applyPatch(resources, root, patch)
  setNamespace(resources, file.namespace ?? "", configuration.namespace)
  addAffix(resources, "prefixes", file.namePrefix, configuration.namePrefix)
  addAffix(resources, "suffixes", file.nameSuffix, configuration.nameSuffix)
  for (const { pairs, fields = [], includeSelectors, includeTemplates } of file.labels ?? []) {
    const templates = includeTemplates ? configuration.templateLabels : []
    const specs = includeSelectors ? configuration.commonLabels : [ownLabels, ...configuration.labels, ...templates]
    addPairs(resources, pairs, [...fields, ...specs])
  }
  addPairs(resources, file.commonLabels, configuration.commonLabels)
  addPairs(resources, file.commonAnnotations, configuration.commonAnnotations)
  for (const patch of file.patchesJson6902 ?? []) yield* applyPatch(resources, root, patch)
  for (const replica of file.replicas ?? []) setReplicas(resources, replica, configuration.replicas)
  for (const image of [...(file.images ?? []), ...(file.imageTags ?? [])])
    setImage(resources, image, configuration.images)
  for (const replacement of file.replacements ?? []) yield* applyReplacements(resources, root, replacement)
}
