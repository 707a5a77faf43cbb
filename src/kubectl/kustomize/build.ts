import { toYaml } from "../../api/yaml-writer.ts"
import type { Json } from "../../base/json.ts"
import { printError, readFile, readFolder, type Run } from "../../command-kit/effects.ts"
import { withContext } from "../../command-kit/error-context.ts"
import { commandError } from "../../command-kit/errors.ts"
import { childOf, isFields, stringAt } from "../../command-kit/mutable.ts"
import { absolutePath, joinPath, pathFrom } from "../../command-kit/paths.ts"
import { appendHash, generate } from "./generators.ts"
import { deprecationWarnings, kustomizationFileNames, parseKustomization, type Kustomization } from "./kustomization.ts"
import { loadFile, missingPath, refuseRemote, type Root } from "./loader.ts"
import { updateReferences } from "./name-references.ts"
import { compareResources } from "./order.ts"
import { applyPatch } from "./patches.ts"
import { applyReplacements } from "./replacements.ts"
import { append, newResource, parseObjects, type Resource } from "./resource.ts"
import { addAffixes, addAnnotations, addLabels, setImage, setNamespace, setReplicas } from "./transformers.ts"

/** Builds the kustomization in a directory, and returns its objects as a YAML stream. */
export function* buildKustomization(path: string, restricted = true): Run<string> {
  refuseRemote(path)
  const root = yield* openRoot(joinPath(path), restricted, [])
  const file = yield* readKustomization(root)
  const resources: Resource[] = []
  yield* accumulate(resources, root, file, [root])
  for (const resource of resources) if (resource.needsHash) appendHash(resource)
  updateReferences(resources)
  const { order = "legacy" } = file.sortOptions ?? {}
  if (order !== "legacy" && order !== "fifo")
    throw commandError("the field 'sortOptions.order' must be one of [fifo, legacy]")
  return (order === "fifo" ? resources : resources.toSorted(compareResources))
    .filter((resource) => !isLocalConfig(resource))
    .map(outputOf)
    .join("---\n")
}

const isLocalConfig = ({ object }: Resource): boolean =>
  !["", "false"].includes(stringAt(object, "metadata", "annotations", "config.kubernetes.io/local-config"))

function outputOf({ object }: Resource): string {
  const metadata = childOf(object, "metadata")
  const annotations = metadata["annotations"]
  if (!isFields(annotations) || Object.keys(annotations).length === 0) delete metadata["annotations"]
  return toYaml(object as Json)
}

function* openRoot(path: string, restricted: boolean, visited: readonly Root[]): Run<Root> {
  const absolute = yield* absolutePath(path)
  if (typeof (yield* readFile(path)) === "string")
    throw commandError(`must build at directory: '${absolute}': file is not directory`)
  // A folder without files cannot be listed everywhere, but the current one always exists.
  if (path !== "." && !Array.isArray(yield* readFolder(path)))
    throw commandError(`must build at directory: not a valid directory: ${missingPath(absolute)}`)
  const inside = visited.find((root) => `${root.absolute}/`.startsWith(`${absolute}/`))
  if (inside)
    throw commandError(`cycle detected: candidate root '${absolute}' contains visited root '${inside.absolute}'`)
  return { path, absolute, restricted }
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

/** Adds a kustomization's resources to `resources` and transforms them all. A component is given those of its parent. */
function* accumulate(resources: Resource[], root: Root, file: Kustomization, visited: readonly Root[]): Run<void> {
  for (const entry of [...(file.resources ?? []), ...(file.bases ?? [])])
    yield* withContext(`accumulating resources from '${entry}'`, addEntry(resources, root, entry, visited))
  for (const each of file.configMapGenerator ?? [])
    yield* generate(resources, root, "ConfigMap", each, file.generatorOptions)
  for (const each of file.secretGenerator ?? []) yield* generate(resources, root, "Secret", each, file.generatorOptions)
  for (const entry of file.components ?? [])
    yield* withContext("accumulating components", addDirectory(resources, root, entry, "Component", visited))
  yield* transform(resources, root, file)
}

function* addEntry(resources: Resource[], root: Root, entry: string, visited: readonly Root[]): Run<void> {
  refuseRemote(entry)
  const added: Resource[] = []
  if (Array.isArray(yield* readFolder(pathFrom(root.path, entry))))
    yield* addDirectory(added, root, entry, "Kustomization", visited)
  else added.push(...parseObjects(yield* loadFile(root, entry), entry).map((object) => newResource(object)))
  for (const resource of added) append(resources, resource)
}

function* addDirectory(
  resources: Resource[],
  parent: Root,
  entry: string,
  expected: "Kustomization" | "Component",
  visited: readonly Root[],
): Run<void> {
  refuseRemote(entry)
  const root = yield* openRoot(pathFrom(parent.path, entry), parent.restricted, visited)
  const file = yield* readKustomization(root)
  const { kind = "Kustomization" } = file
  if (kind !== expected)
    throw commandError(
      expected === "Component"
        ? `expected kind 'Component' for path '${root.absolute}' but got '${kind}'`
        : `expected kind != 'Component' for path '${root.absolute}'`,
    )
  yield* accumulate(resources, root, file, [...visited, root])
}

/** The order is fixed, whatever the order of the fields in the file. */
function* transform(resources: Resource[], root: Root, file: Kustomization): Run<void> {
  for (const entry of file.patchesStrategicMerge ?? [])
    yield* applyPatch(resources, root, entry.includes(": ") ? { patch: entry } : { path: entry })
  for (const patch of file.patches ?? []) yield* applyPatch(resources, root, patch)
  for (const resource of resources) {
    if (file.namespace) setNamespace(resource, file.namespace)
    addAffixes(resource, file.namePrefix ?? "", file.nameSuffix ?? "")
    for (const labels of file.labels ?? []) addLabels(resource, labels)
    addLabels(resource, { pairs: file.commonLabels ?? {}, includeSelectors: true })
    addAnnotations(resource, file.commonAnnotations ?? {})
  }
  if (file.namespace) {
    const distinct: Resource[] = []
    for (const resource of resources) append(distinct, resource)
  }
  for (const patch of file.patchesJson6902 ?? []) yield* applyPatch(resources, root, patch)
  for (const { name = "", count = 0 } of file.replicas ?? []) setReplicas(resources, name, count)
  for (const image of file.images ?? []) for (const resource of resources) setImage(resource, image)
  for (const replacement of file.replacements ?? []) yield* applyReplacements(resources, root, replacement)
}
