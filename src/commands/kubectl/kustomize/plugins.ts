// Entries of `generators` and `transformers` configure the built-in plugins directly, with their own field specs.
import type { Run } from "../../../machine/command-kit/effects.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { generate } from "./generators.ts"
import { inflateChart } from "./helm-charts.ts"
import { decodePlugin } from "./kustomization.ts"
import type { Root } from "./loader.ts"
import { applyMergePatches, applyPatch } from "./patches.ts"
import { applyReplacements } from "./replacements.ts"
import { append, idOf, type Resource } from "./resource.ts"
import { addAffix, addPairs, setImage, setNamespace, setReplicas } from "./transformers.ts"

export function* runPlugin(resources: Resource[], root: Root, plugin: Resource): Run<void> {
  const { group, version, kind, name, namespace } = idOf(plugin)
  if (group !== "" || version !== "builtin")
    throw commandError(`external plugins disabled; unable to load external plugin '${kind}'`)
  const settings = decodePlugin(plugin.object)
  const { fieldSpecs = [] } = settings
  switch (kind) {
    case "ConfigMapGenerator":
    case "SecretGenerator": {
      const generator = { name, namespace, ...settings }
      return yield* generate(resources, root, kind === "SecretGenerator" ? "Secret" : "ConfigMap", generator)
    }
    case "HelmChartInflationGenerator":
      for (const resource of yield* inflateChart(root, settings)) append(resources, resource)
      return
    case "AnnotationsTransformer":
      return addPairs(resources, settings.annotations, fieldSpecs)
    case "LabelTransformer":
      return addPairs(resources, settings.labels, fieldSpecs)
    case "PrefixTransformer":
    case "SuffixTransformer":
    case "PrefixSuffixTransformer":
      if (kind !== "SuffixTransformer") addAffix(resources, "prefixes", settings.prefix, fieldSpecs)
      if (kind !== "PrefixTransformer") addAffix(resources, "suffixes", settings.suffix, fieldSpecs)
      return
    case "NamespaceTransformer":
      return setNamespace(resources, namespace, fieldSpecs, settings)
    case "ImageTagTransformer":
      return setImage(resources, settings.imageTag ?? {}, fieldSpecs)
    case "ReplicaCountTransformer":
      return setReplicas(resources, settings.replica ?? {}, fieldSpecs)
    case "PatchTransformer":
      return yield* applyPatch(resources, root, settings)
    case "PatchJson6902Transformer":
      return yield* applyPatch(resources, root, { ...settings, patch: settings.jsonOp ?? "" })
    case "PatchStrategicMergeTransformer":
      return yield* applyMergePatches(resources, root, [settings.paths ?? [], settings.patches ?? []].flat())
    case "ReplacementTransformer":
      for (const replacement of settings.replacements ?? []) yield* applyReplacements(resources, root, replacement)
      return
    case "HashTransformer":
    case "IAMPolicyGenerator":
    case "ValueAddTransformer":
      throw commandError(`the built-in plugin ${kind} is not simulated`)
    default:
      throw commandError(`unable to load builtin ${kind}.builtin.[noGrp]`)
  }
}
