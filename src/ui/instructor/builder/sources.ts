// Where a draft's cluster comes from: the sandbox, an example, or the author's files.
import { strToU8 } from "fflate"
import { equalJson, isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { nameOf, textAt } from "../../../core/base/json-path.ts"
import { containedPath, writeZip } from "../../../core/base/zip.ts"
import type { Files } from "../../../teaching/lessons/contract.ts"
import type { DraftFiles } from "../../../worker/protocol/builder.ts"
import { addonEdits, flowTo, stepAddition, usualDestination } from "./additions.ts"
import { changeDraft, draftStore } from "./draft-store.ts"
import { inventoryOf, manifestOf, manifestTexts } from "./inventory.ts"
import { manifestOfObjects } from "../../cluster/sharing/object-manifest.ts"
import { readSandboxObjects } from "../../cluster/sharing/sandbox-objects.ts"
import { appended, currentSpec, listOf, objectOf, removeWithFile, slugOf, under, uniqueName } from "./spec.ts"
import { editYaml, readYaml, type Edit } from "./yaml-edit.ts"
import { latestProfile } from "../../../worker/protocol/time.ts"
import { applicationManifest, repositoryAddition } from "./incident-additions.ts"
import { saveCluster } from "../../cluster/saving/save.ts"
import type { ExperimentSource } from "../../../worker/protocol/experiment.ts"

function freeFileName(draft: DraftFiles, file: string): string {
  const stemOf = (name: string): string => name.replace(/\.(ya?ml|json)$/, "")
  const taken = [...Object.keys(draft.manifests).map(stemOf), "scenario", "index", draftName(draft)]
  return `${uniqueName(slugOf(stemOf(file.replace(/.*\//, ""))) || "app", taken)}.yaml`
}

function addFile(draft: DraftFiles, name: string, text: string, edits: readonly Edit[]): void {
  changeDraft({
    scenario: editYaml(draft.scenario, under(["spec"], edits)),
    manifests: { ...draft.manifests, [name]: text },
  })
}

/** Adds a manifest under a free name, and returns that name. It also adds the controllers that it needs, and the first users. */
export function addManifest(file: string, text: string, more: readonly Edit[] = []): string {
  const [{ draft }, spec] = [draftStore.getState(), currentSpec()]
  const name = freeFileName(draft, file)
  const inventory = inventoryOf([text, ...manifestTexts(spec, draft.manifests)])
  const destination = listOf(spec["traffic"]).length === 0 ? usualDestination(inventory) : undefined
  addFile(draft, name, text, [
    ...(listOf(spec["manifests"]).includes(name) ? [] : [appended(spec, "manifests", name)]),
    ...(destination ? flowTo(spec, destination).edits : []),
    ...addonEdits(spec, inventory.destinations),
    ...more,
  ])
  return name
}

/** Adds a step that applies a new, empty manifest, and returns the manifest's name. */
export function addApplyStep(at: string): string {
  const { draft } = draftStore.getState()
  const name = freeFileName(draft, "change")
  addFile(draft, name, "", [stepAddition(currentSpec(), "apply", at, { do: { apply: name } })])
  return name
}

/** Has Argo CD deploy the manifests from a repository. A file stays in the draft only if a step applies it too. */
export function moveManifestsToGit(): void {
  const [{ draft }, spec] = [draftStore.getState(), currentSpec()]
  const name = freeFileName(draft, "application")
  const steps = JSON.stringify(spec["timeline"] ?? []) + draft.solution
  const kept = Object.entries(draft.manifests).filter(
    ([file]) => !listOf(spec["manifests"]).includes(file) || steps.includes(file),
  )
  addFile(
    { ...draft, manifests: Object.fromEntries(kept) },
    name,
    applicationManifest,
    repositoryAddition(spec, draft.manifests, name),
  )
}

export function removeManifest(index: number): void {
  const { draft } = draftStore.getState()
  const { name } = manifestOf(listOf(currentSpec()["manifests"])[index] ?? "", draft.manifests)
  removeWithFile([[["manifests", index], undefined]], name)
}

/** The fields of a topology that a new cluster has anyway. */
const usualTopology: JsonObject = {
  controlPlanes: 1,
  etcd: 1,
  controlPlane: "pods",
  seed: 1,
  nodeSize: { cpu: "4", memory: "8Gi", pods: 110, ephemeralStorage: "40Gi" },
  without: [],
  delays: {},
  clientLimits: true,
}

/** Copies the sandbox's objects and the topology that it started with. Returns the manifest's name, if any was read. */
export async function addSandbox(): Promise<string | undefined> {
  const objects = await readSandboxObjects()
  if (objects.length === 0) return undefined
  const { topology = {} } = (await saveCluster()) ?? {}
  const cluster = Object.entries(topology).filter(([field, value]) => !equalJson(value, usualTopology[field]))
  return addManifest("app.yaml", manifestOfObjects(objects), [
    [["cluster"], { profile: latestProfile, ...Object.fromEntries(cluster) }],
  ])
}

export const draftName = ({ scenario }: DraftFiles): string => slugOf(nameOf(readYaml(scenario))) || "scenario"

/** The draft in a set of files: its first scenario, the solution of that name, and the manifests that they name. */
export function draftIn(files: Files): DraftFiles | undefined {
  const path = Object.keys(files).find(
    (each) => /\.ya?ml$/.test(each) && /^\W*kind\W+Scenario\b|"kind": *"Scenario"/m.test(files[each] ?? ""),
  )
  if (path === undefined) return undefined
  const [scenario = "", solution = ""] = [files[path], files[path.replace(/(?=\.ya?ml$)/, ".solution")]]
  // An experiment's setting can be part of a file's name.
  const choosesFiles = /\}\}[\w-]*\.(ya?ml|json)/.test(scenario)
  const folder = path.replace(/[^/]*$/, "")
  const manifests = Object.entries(files)
    .filter(([each]) => each !== path && each.startsWith(folder) && /\.(ya?ml|json)$/.test(each))
    .map(([each, text]) => [each.slice(folder.length), text] as const)
    .filter(([name, text]) => text !== solution && (choosesFiles || `${scenario}${solution}`.includes(name)))
  return { scenario, solution, manifests: Object.fromEntries(manifests) }
}

/** A draft of an exported run. Its manifests become files of their own. */
export function draftOfText(text: string): DraftFiles {
  const spec = objectOf(readYaml(text)?.["spec"])
  const entries = listOf(spec["manifests"])
  const inline = entries.filter(isObject).map((entry) => [textAt(entry, "name"), textAt(entry, "text")] as const)
  const names = entries.map((entry): Json => (isObject(entry) ? textAt(entry, "name") : entry))
  // A run without goals is exported with a time at which it passes, which would override the goals that are added now.
  const ending: readonly Edit[] = "goals" in spec ? [] : [[["spec", "stopWhen"], undefined]]
  const scenario = editYaml(text, [[["spec", "manifests"], names.length > 0 ? names : undefined], ...ending])
  return { scenario, solution: "", manifests: Object.fromEntries(inline) }
}

/** The draft's files, as `orrery scenario run` and a course directory expect them. */
export function filesOfDraft(draft: DraftFiles): Files {
  const name = draftName(draft)
  const file = Object.hasOwn(draft.manifests, `${name}.yaml`) ? `${name}-scenario` : name
  return {
    [`${file}.yaml`]: draft.scenario,
    ...(draft.solution.trim() !== "" && { [`${file}.solution.yaml`]: draft.solution }),
    ...draft.manifests,
  }
}

/** The files in a folder of the scenario's name, so that the manifests of two scenarios do not collide in a course. */
export const zipOfDraft = (draft: DraftFiles): Uint8Array<ArrayBuffer> =>
  writeZip(
    Object.entries(filesOfDraft(draft)).map(([name, text]) => [
      containedPath(`${draftName(draft)}/${name}`),
      strToU8(text),
    ]),
  )

export function experimentSourceOf(draft: DraftFiles): ExperimentSource {
  const files = filesOfDraft({ ...draft, solution: "" })
  return { file: Object.keys(files).find((name) => !Object.hasOwn(draft.manifests, name)) ?? "", files }
}
