// The fields of kustomization.yaml. https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/
import { goQuote } from "../../../core/api/go-text.ts"
import { formatYamlError } from "../../../core/api/yaml-errors.ts"
import { readToolDocuments } from "../../../core/api/yaml.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { isFields, own, type Fields } from "../../../machine/command-kit/mutable.ts"

export type Pairs = Readonly<Record<string, string>>

export interface TypeSelector {
  readonly group?: string
  readonly version?: string
  readonly kind?: string
}

export interface FieldSpec extends TypeSelector {
  readonly path?: string
  readonly create?: boolean
}

/** The fields that hold the name of an object of one type. */
export interface NameReference extends TypeSelector {
  readonly fieldSpecs?: readonly FieldSpec[]
}

export const fieldSpecLists = [
  "namePrefix",
  "nameSuffix",
  "namespace",
  "commonLabels",
  "labels",
  "templateLabels",
  "commonAnnotations",
  "varReference",
  "images",
  "replicas",
] as const

/** A file of `configurations`. */
export type Configuration = { readonly [List in (typeof fieldSpecLists)[number]]?: readonly FieldSpec[] } & {
  readonly nameReference?: readonly NameReference[]
}

export interface Selector extends TypeSelector {
  readonly name?: string
  readonly namespace?: string
  readonly labelSelector?: string
  readonly annotationSelector?: string
}

export interface GeneratorOptions {
  readonly labels?: Pairs
  readonly annotations?: Pairs
  readonly disableNameSuffixHash?: boolean
  readonly immutable?: boolean
}

export interface Generator {
  readonly name?: string
  readonly namespace?: string
  readonly behavior?: string
  readonly type?: string
  readonly literals?: readonly string[]
  readonly files?: readonly string[]
  readonly envs?: readonly string[]
  readonly env?: string
  readonly options?: GeneratorOptions
}

export interface Patch {
  readonly path?: string
  readonly patch?: string
  readonly target?: Selector
  readonly options?: { readonly allowNameChange?: boolean; readonly allowKindChange?: boolean }
}

export interface Image {
  readonly name?: string
  readonly newName?: string
  readonly newTag?: string
  readonly digest?: string
  readonly tagSuffix?: string
}

interface Labels {
  readonly pairs?: Pairs
  readonly includeSelectors?: boolean
  readonly includeTemplates?: boolean
  readonly fields?: readonly FieldSpec[]
}

export interface Replica {
  readonly name?: string
  readonly count?: number
}

export interface Var {
  readonly name?: string
  readonly objref?: Selector & { readonly apiVersion?: string }
  readonly fieldref?: { readonly fieldPath?: string }
}

export interface HelmChart {
  readonly name?: string
  readonly version?: string
  readonly repo?: string
  readonly chartHome?: string
  readonly releaseName?: string
  readonly nameTemplate?: string
  readonly namespace?: string
  readonly valuesFile?: string
  readonly additionalValuesFiles?: readonly string[]
  readonly valuesInline?: Fields
  readonly valuesMerge?: string
  readonly apiVersions?: readonly string[]
  readonly kubeVersion?: string
  readonly includeCRDs?: boolean
  readonly skipHooks?: boolean
  readonly skipTests?: boolean
}

export interface NamespaceOptions {
  readonly unsetOnly?: boolean
  readonly setRoleBindingSubjects?: string
}

/** The settings of all built-in plugins. Each reads its own. */
interface PluginSettings extends Omit<Generator, "options">, Omit<Patch, "options">, HelmChart, NamespaceOptions {
  readonly options?: GeneratorOptions & Patch["options"]
  readonly fieldSpecs?: readonly FieldSpec[]
  readonly annotations?: Pairs
  readonly labels?: Pairs
  readonly prefix?: string
  readonly suffix?: string
  readonly imageTag?: Image
  readonly replica?: Replica
  readonly jsonOp?: string
  readonly paths?: readonly string[]
  readonly patches?: string
  readonly replacements?: readonly Replacement[]
}

export interface KindOrder {
  readonly orderFirst?: readonly string[]
  readonly orderLast?: readonly string[]
}

export interface ReplacementOptions {
  readonly delimiter?: string
  readonly index?: number
  readonly create?: boolean
}

export interface Replacement {
  readonly path?: string
  readonly source?: Selector & { readonly fieldPath?: string; readonly options?: ReplacementOptions }
  readonly sourceValue?: string
  readonly targets?: readonly {
    readonly select?: Selector
    readonly reject?: readonly Selector[]
    readonly fieldPaths?: readonly string[]
    readonly options?: ReplacementOptions
  }[]
}

export interface Kustomization {
  readonly apiVersion?: string
  readonly kind?: string
  readonly resources?: readonly string[]
  readonly bases?: readonly string[]
  readonly components?: readonly string[]
  readonly namespace?: string
  readonly namePrefix?: string
  readonly nameSuffix?: string
  readonly commonLabels?: Pairs
  readonly labels?: readonly Labels[]
  readonly commonAnnotations?: Pairs
  readonly images?: readonly Image[]
  readonly replicas?: readonly Replica[]
  readonly patches?: readonly Patch[]
  readonly patchesJson6902?: readonly Patch[]
  readonly patchesStrategicMerge?: readonly string[]
  readonly replacements?: readonly Replacement[]
  readonly configMapGenerator?: readonly Generator[]
  readonly secretGenerator?: readonly Generator[]
  readonly generatorOptions?: GeneratorOptions
  readonly sortOptions?: { readonly order?: string; readonly legacySortOptions?: KindOrder }
  readonly imageTags?: readonly Image[]
  readonly configurations?: readonly string[]
  readonly crds?: readonly string[]
  readonly generators?: readonly string[]
  readonly transformers?: readonly string[]
  readonly vars?: readonly Var[]
  readonly helmCharts?: readonly HelmChart[]
  readonly helmGlobals?: { readonly chartHome?: string }
  readonly openapi?: Pairs
  readonly buildMetadata?: readonly string[]
}

export const kustomizationFileNames = ["kustomization.yaml", "kustomization.yml", "Kustomization"] as const

/** The allowed shape of a field. Type names are Go's, because Kustomize's messages show them. */
type Shape = "string" | "bool" | "int64" | "pairs" | "any" | "not simulated" | readonly [Shape] | Struct

interface Struct {
  readonly name: string
  readonly fields: Readonly<Record<string, Shape>>
}

const strings = (...names: readonly string[]): Record<string, Shape> =>
  Object.fromEntries(names.map((name) => [name, "string"]))

const selectorFields = strings("group", "version", "kind", "name", "namespace", "labelSelector", "annotationSelector")
const selector: Struct = { name: "Selector", fields: selectorFields }
const generatorOptions: Struct = {
  name: "GeneratorOptions",
  fields: { labels: "pairs", annotations: "pairs", disableNameSuffixHash: "bool", immutable: "bool" },
}
const generatorFields: Struct["fields"] = {
  ...strings("name", "namespace", "behavior", "env"),
  literals: ["string"],
  files: ["string"],
  envs: ["string"],
  options: generatorOptions,
}
const patch: Struct = {
  name: "Patch",
  fields: {
    ...strings("path", "patch"),
    target: selector,
    options: { name: "PatchArgs", fields: { allowNameChange: "bool", allowKindChange: "bool" } },
  },
}
const fieldOptions: Struct = { name: "FieldOptions", fields: { delimiter: "string", index: "int64", create: "bool" } }
const replacement: Struct = {
  name: "ReplacementField",
  fields: {
    ...strings("path", "sourceValue"),
    source: { name: "SourceSelector", fields: { ...selectorFields, fieldPath: "string", options: fieldOptions } },
    targets: [
      {
        name: "TargetSelector",
        fields: { select: selector, reject: [selector], fieldPaths: ["string"], options: fieldOptions },
      },
    ],
  },
}

const bools = (...names: readonly string[]): Record<string, Shape> =>
  Object.fromEntries(names.map((name) => [name, "bool"]))

const typeFields = strings("group", "version", "kind")
const fieldSpec: Struct = { name: "FieldSpec", fields: { ...typeFields, path: "string", create: "bool" } }
const image: Struct = { name: "Image", fields: strings("name", "newName", "newTag", "digest", "tagSuffix") }
const replica: Struct = { name: "Replica", fields: { name: "string", count: "int64" } }
const helmChartFields: Struct["fields"] = {
  ...strings("name", "version", "repo", "releaseName", "nameTemplate", "namespace"),
  ...strings("valuesFile", "valuesMerge", "kubeVersion"),
  ...bools("includeCRDs", "skipHooks", "skipTests", "debug", "devel"),
  additionalValuesFiles: ["string"],
  apiVersions: ["string"],
  valuesInline: "any",
}

const configuration: Struct = {
  name: "TransformerConfig",
  fields: {
    ...Object.fromEntries(fieldSpecLists.map((name) => [name, [fieldSpec] as const])),
    nameReference: [{ name: "NameBackReferences", fields: { ...typeFields, fieldSpecs: [fieldSpec] } }],
  },
}

const plugin: Struct = {
  name: "plugin",
  fields: {
    ...generatorFields,
    ...helmChartFields,
    ...strings("type", "chartHome", "path", "patch", "patches", "jsonOp", "prefix", "suffix", "setRoleBindingSubjects"),
    options: {
      name: "Options",
      fields: { ...generatorOptions.fields, ...bools("allowNameChange", "allowKindChange") },
    },
    fieldSpecs: [fieldSpec],
    annotations: "pairs",
    labels: "pairs",
    unsetOnly: "bool",
    imageTag: image,
    replica,
    target: selector,
    paths: ["string"],
    replacements: [replacement],
  },
}

const kustomization: Struct = {
  name: "Kustomization",
  fields: {
    ...strings("apiVersion", "kind", "namespace", "namePrefix", "nameSuffix"),
    metadata: "any",
    resources: ["string"],
    bases: ["string"],
    components: ["string"],
    commonLabels: "pairs",
    commonAnnotations: "pairs",
    labels: [
      {
        name: "Label",
        fields: { pairs: "pairs", includeSelectors: "bool", includeTemplates: "bool", fields: [fieldSpec] },
      },
    ],
    images: [image],
    imageTags: [image],
    replicas: [replica],
    patches: [patch],
    patchesJson6902: [patch],
    patchesStrategicMerge: ["string"],
    replacements: [replacement],
    configMapGenerator: [{ name: "ConfigMapArgs", fields: generatorFields }],
    secretGenerator: [{ name: "SecretArgs", fields: { ...generatorFields, type: "string" } }],
    generatorOptions,
    sortOptions: {
      name: "SortOptions",
      fields: {
        order: "string",
        legacySortOptions: { name: "LegacySortOptions", fields: { orderFirst: ["string"], orderLast: ["string"] } },
      },
    },
    buildMetadata: ["string"],
    configurations: ["string"],
    crds: ["string"],
    generators: ["string"],
    transformers: ["string"],
    helmCharts: [{ name: "HelmChart", fields: helmChartFields }],
    helmGlobals: { name: "HelmGlobals", fields: strings("chartHome", "configHome") },
    openapi: "pairs",
    vars: [
      {
        name: "Var",
        fields: {
          name: "string",
          objref: { name: "Target", fields: { ...typeFields, ...strings("apiVersion", "name", "namespace") } },
          fieldref: { name: "FieldSelector", fields: strings("fieldPath") },
        },
      },
    ],
    helmChartInflationGenerator: "not simulated",
    validators: "not simulated",
  },
}

function goType(shape: Shape): string {
  if (typeof shape === "string") return shape === "pairs" ? "map[string]string" : shape
  return "name" in shape ? `types.${shape.name}` : `[]${goType(shape[0])}`
}

const jsonType = (value: unknown): string =>
  Array.isArray(value) ? "array" : typeof value === "boolean" ? "bool" : typeof value

/**
 * Checks a value against its shape and drops fields that are null. Like Go's decoder, it ignores the case of names. A
 * lenient one ignores unknown fields, and takes a number or Boolean for a string.
 */
function decode(value: unknown, shape: Shape, path: string, struct: string, lenient = false): unknown {
  const mismatch = (): Error =>
    commandError(
      `invalid Kustomization: json: cannot unmarshal ${jsonType(value)} into Go ${path === "" ? "value" : `struct field ${struct}.${path}`} of type ${goType(shape)}`,
    )
  if (shape === "any") return value
  if (shape === "not simulated") throw commandError(`the kustomization field ${goQuote(path)} is not simulated`)
  if (shape === "pairs") {
    if (!isFields(value)) throw mismatch()
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [key, decode(item ?? "", "string", path, struct, lenient)]),
    )
  }
  if (lenient && shape === "string" && (typeof value === "number" || typeof value === "boolean")) return String(value)
  if (typeof shape === "string") {
    if (shape === "int64" ? !Number.isInteger(value) : jsonType(value) !== shape) throw mismatch()
    return value
  }
  if (!("name" in shape)) {
    if (!Array.isArray(value)) throw mismatch()
    return value.filter((item) => item !== null).map((item) => decode(item, shape[0], path, struct, lenient))
  }
  if (!isFields(value)) throw mismatch()
  const decoded: Fields = {}
  for (const [key, item] of Object.entries(value)) {
    const name = Object.keys(shape.fields).find((known) => known.toLowerCase() === key.toLowerCase()) ?? key
    const field = own(shape.fields, name)
    if (!field && lenient) continue
    if (!field) throw commandError(`invalid Kustomization: json: unknown field ${goQuote(key)}`)
    if (item !== null && item !== undefined)
      decoded[name] = decode(item, field, path === "" ? name : `${path}.${name}`, shape.name, lenient)
  }
  return decoded
}

export function parseKustomization(text: string): Kustomization {
  const { documents, problem } = readToolDocuments(text)
  if (problem) throw commandError(`invalid Kustomization: ${formatYamlError(problem)}`)
  return decode(documents[0]?.value ?? {}, kustomization, "", "") as Kustomization
}

/** The content of a replacements file: one replacement or a list of them. */
export const decodeReplacements = (value: unknown): readonly Replacement[] =>
  decode([value].flat(), [replacement], "replacements", "Kustomization", true) as Replacement[]

export const decodeConfiguration = (value: unknown): Configuration =>
  decode(value, configuration, "", "", true) as Configuration

export const decodePlugin = (value: unknown): PluginSettings => decode(value, plugin, "", "", true) as PluginSettings

const successors = {
  bases: "resources",
  commonLabels: "labels",
  imageTags: "images",
  patchesJson6902: "patches",
  patchesStrategicMerge: "patches",
  vars: "replacements",
} as const

export const deprecationWarnings = (file: Kustomization): string =>
  Object.entries(successors)
    .filter(([field]) => field in file)
    .map(
      ([field, successor]) =>
        `# Warning: '${field}' is deprecated. Please use '${successor}' instead. ${field === "vars" ? "[EXPERIMENTAL] " : ""}Run 'kustomize edit fix' to update your Kustomization automatically.\n`,
    )
    .join("")
