// `kustomize create` and `kustomize edit`, which write the kustomization in the current directory.
import { toYaml } from "../../../core/api/yaml-writer.ts"
import type { Json } from "../../../core/base/json.ts"
import { readFile, readFolder, type Run } from "../../../machine/command-kit/effects.ts"
import { errorMessage } from "../../../machine/command-kit/error-context.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import type { Flags } from "../../../machine/command-kit/flags.ts"
import type { Subcommand } from "../../../machine/command-kit/subcommands.ts"
import { writeFile } from "../../../machine/command-kit/write-file.ts"
import { findKustomization } from "./build.ts"
import {
  kustomizationFileNames,
  parseKustomization,
  type Image,
  type Kustomization,
  type Pairs,
} from "./kustomization.ts"
import { parseObjects } from "./resource.ts"
import { splitImage } from "./transformers.ts"

/** Replaces or appends top-level fields, and leaves the rest of the text with its comments. */
function withFields(text: string, fields: Kustomization): string {
  let result = text.replace(/([^\n])$/, "$1\n")
  for (const [name, value] of Object.entries(fields)) {
    const block = toYaml({ [name]: value as Json })
    const existing = new RegExp(`^${name}:.*\\n(?:(?:#.*\\n|\\n)*(?:[ \\t]|- ).*\\n)*`, "m")
    result = existing.test(result) ? result.replace(existing, () => block) : result + block
  }
  return result
}

type Change = (file: Kustomization, args: readonly string[], flags: Flags) => Kustomization

const editCommand = (
  name: string,
  usage: string,
  summary: string,
  change: Change,
  flags: Subcommand["flags"] = [],
): Subcommand => ({
  name: `edit ${name}`,
  usage,
  summary,
  args: [usage === "" ? 0 : 1, usage.endsWith("...") ? Infinity : 1],
  flags,
  *run({ args, flags: given }) {
    const { path, text } = yield* findKustomization(".")
    yield* writeFile(path, withFields(text, change(parseKustomization(text), args, given)))
  },
})

const pairsOf = (words: readonly string[]): Pairs =>
  Object.fromEntries(
    words
      .flatMap((word) => word.split(","))
      .map((pair) => {
        const [key = "", ...value] = pair.split(":")
        if (key === "") throw commandError(`invalid pair '${pair}': expected key:value`)
        return [key, value.join(":")]
      }),
  )

function imageOf(word: string): Image {
  const [from = "", to] = word.split("=")
  const { name, tag, digest } = splitImage(to ?? from)
  if (to === undefined && tag === "" && digest === "")
    throw commandError(`invalid format of image '${word}': use NAME:TAG, NAME@DIGEST or NAME=NEW_NAME[:TAG]`)
  return {
    ...(to === undefined ? { name } : { name: from, newName: name }),
    ...(tag === "" ? {} : { newTag: tag }),
    ...(digest === "" ? {} : { digest }),
  }
}

function replicasOf(word: string): { name: string; count: number } {
  const [, name, count] = /^([^=]+)=(\d+)$/.exec(word) ?? []
  if (name === undefined) throw commandError(`invalid format of replica '${word}': use NAME=COUNT`)
  return { name, count: Number(count) }
}

const replacingByName = <T extends { readonly name?: string }>(
  old: readonly T[] = [],
  added: readonly T[] = [],
): T[] => [...old.filter(({ name }) => !added.some((each) => each.name === name)), ...added]

const generatorCommand = (name: string, field: "configMapGenerator" | "secretGenerator"): Subcommand =>
  editCommand(
    `add ${name}`,
    "NAME",
    `Add an entry to ${field}`,
    (file, [generated = ""], flags) => {
      const old = file[field]?.find((each) => each.name === generated) ?? {}
      const sources = Object.entries({
        literals: [...(old.literals ?? []), ...flags.list("from-literal")],
        files: [...(old.files ?? []), ...flags.list("from-file")],
        envs: [...(old.envs ?? []), ...flags.list("from-env-file")],
      }).filter(([, list]) => list.length > 0)
      if (sources.length === 0) throw commandError("at least from-env-file, or from-file or from-literal must be set")
      return { [field]: replacingByName(file[field], [{ ...old, name: generated, ...Object.fromEntries(sources) }]) }
    },
    [
      { name: "from-literal", type: "array" },
      { name: "from-file", type: "list" },
      { name: "from-env-file", type: "list" },
    ],
  )

const patchTargetFields = ["group", "version", "kind", "name", "namespace"]

const givenTexts = (flags: Flags, names: readonly string[]): Pairs =>
  Object.fromEntries(names.filter((name) => flags.given(name)).map((name) => [name, flags.text(name)]))

export const editCommands: readonly Subcommand[] = [
  editCommand("set namespace", "NAMESPACE", "Set the namespace", (_, [namespace = ""]) => ({ namespace })),
  editCommand("set nameprefix", "PREFIX", "Set the name prefix", (_, [namePrefix = ""]) => ({ namePrefix })),
  editCommand("set namesuffix", "SUFFIX", "Set the name suffix", (_, [nameSuffix = ""]) => ({ nameSuffix })),
  editCommand("set image", "NAME[=NEW_NAME][:TAG]...", "Set images", (file, args) => ({
    images: replacingByName(file.images, args.map(imageOf)),
  })),
  editCommand("set replicas", "NAME=COUNT...", "Set replica counts", (file, args) => ({
    replicas: replacingByName(file.replicas, args.map(replicasOf)),
  })),
  editCommand("add resource", "PATH...", "Add resources", (file, args) => ({
    resources: [...new Set([...(file.resources ?? []), ...args])],
  })),
  editCommand("remove resource", "PATH...", "Remove resources", (file, args) => ({
    resources: (file.resources ?? []).filter((path) => !args.includes(path)),
  })),
  editCommand("add component", "PATH...", "Add components", (file, args) => ({
    components: [...new Set([...(file.components ?? []), ...args])],
  })),
  editCommand("add label", "KEY:VALUE...", "Add common labels", (file, args) => ({
    commonLabels: { ...file.commonLabels, ...pairsOf(args) },
  })),
  editCommand("add annotation", "KEY:VALUE...", "Add common annotations", (file, args) => ({
    commonAnnotations: { ...file.commonAnnotations, ...pairsOf(args) },
  })),
  editCommand(
    "add patch",
    "",
    "Add a patch",
    (file, _, flags) => {
      if (flags.given("path") === flags.given("patch")) throw commandError("must provide either patch or path")
      const target = givenTexts(flags, patchTargetFields)
      const patch = { ...givenTexts(flags, ["path", "patch"]), ...(Object.keys(target).length > 0 ? { target } : {}) }
      return { patches: [...(file.patches ?? []), patch] }
    },
    ["path", "patch", ...patchTargetFields].map((name) => ({ name, type: "text" })),
  ),
  generatorCommand("configmap", "configMapGenerator"),
  generatorCommand("secret", "secretGenerator"),
]

function* manifestsHere(): Run<string[]> {
  const names = yield* readFolder(".")
  const found: string[] = []
  for (const name of "problem" in names ? [] : names) {
    const text = yield* readFile(name)
    try {
      if (typeof text === "string" && parseObjects(text, name).length > 0) found.push(name)
    } catch (error) {
      // Files that are not manifests are skipped; this rethrows anything else.
      errorMessage(error)
    }
  }
  return found
}

export const createCommand: Subcommand = {
  name: "create",
  aliases: ["init"],
  usage: "",
  summary: "Create a kustomization in the current directory",
  args: [0, 0],
  flags: [
    { name: "resources", type: "list" },
    { name: "autodetect", type: "bool" },
    ...["namespace", "nameprefix", "namesuffix", "labels", "annotations"].map((name) => ({
      name,
      type: "text" as const,
    })),
  ],
  *run({ flags }) {
    for (const name of kustomizationFileNames)
      if (typeof (yield* readFile(name)) === "string") throw commandError("kustomization file already exists")
    const resources = [
      ...new Set([...flags.list("resources"), ...(flags.bool("autodetect") ? yield* manifestsHere() : [])]),
    ]
    const file: Kustomization = {
      apiVersion: "kustomize.config.k8s.io/v1beta1",
      kind: "Kustomization",
      ...(resources.length > 0 ? { resources } : {}),
      ...(flags.given("nameprefix") ? { namePrefix: flags.text("nameprefix") } : {}),
      ...(flags.given("namesuffix") ? { nameSuffix: flags.text("namesuffix") } : {}),
      ...(flags.given("namespace") ? { namespace: flags.text("namespace") } : {}),
      ...(flags.given("labels") ? { commonLabels: pairsOf(flags.list("labels")) } : {}),
      ...(flags.given("annotations") ? { commonAnnotations: pairsOf(flags.list("annotations")) } : {}),
    }
    yield* writeFile("kustomization.yaml", withFields("", file))
  },
}
