import type { ICustomResourceDefinition } from "kubernetes-models/apiextensions.k8s.io/v1"
import { equalJson } from "../../../base/json.ts"
import { schemaAt, schemaErrors, unknownFormats, unsupportedCel } from "../../custom-resources/definition-schema.ts"
import type { Schema } from "../../custom-resources/structural-schema.ts"
import {
  duplicate,
  forbidden,
  invalid,
  malformed,
  oneOf,
  required,
  requiredFormat,
  tooMany,
  type FieldError,
} from "../../field-error.ts"
import { byteLength } from "../../go-text.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { immutable } from "../../metadata.ts"
import { isLabel1035, isSubdomain, type Format } from "../../names.ts"
import { clientErrors, reviewVersionErrors } from "../admissionregistration/webhooks.ts"
import { plainColumns } from "../columns.ts"
import { internalForm } from "../internal-form.ts"
import { joinReasons, isKindName } from "../string-formats.ts"
import { ruleLimitErrors } from "../../custom-resources/rule-limits.ts"

type Definition = Served<ICustomResourceDefinition>
type Spec = Definition["spec"]
type Version = Spec["versions"][number]
type Scale = NonNullable<NonNullable<Version["subresources"]>["scale"]>
type Column = NonNullable<Version["additionalPrinterColumns"]>[number]
type Conversion = NonNullable<Spec["conversion"]>
type Shared = Pick<Version, (typeof shared)[number]>

const shared = ["schema", "subresources", "additionalPrinterColumns", "selectableFields"] as const
const approval = "api-approved.kubernetes.io"

export const customResourceDefinition = defineKind<Definition>({
  kind: "CustomResourceDefinition",
  group: "apiextensions.k8s.io",
  version: "v1",
  plural: "customresourcedefinitions",
  shortNames: ["crd", "crds"],
  categories: ["api-extensions"],
  namespaced: false,
  subresources: ["status"],
  generationFrom: ["spec"],
  columns: plainColumns,
  defaults({ spec }) {
    const { names } = spec
    names.singular ||= names.kind?.toLowerCase() ?? ""
    if (names.kind) names.listKind ||= `${names.kind}List`
    spec.conversion ??= { strategy: "None" }
    if (spec.conversion.webhook?.clientConfig?.service) spec.conversion.webhook.clientConfig.service.port ??= 443
  },
  prepareForCreate: noteStored,
  prepareForUpdate: noteStored,
  warnings: (definition, old) => [
    ...unknownFormatsOf(definition)
      .filter((format) => !old || !unknownFormatsOf(old).includes(format))
      .map((format) => `unrecognized format ${JSON.stringify(format)}`),
    ...notSimulated(definition),
  ],
  validate(definition, old, { subresource }) {
    const { metadata, spec, status } = definition
    const ofStored = storedErrors(status?.storedVersions ?? [], spec.versions ?? [])
    if (subresource === "status") return ofStored
    const ofSpec = specErrors(spec, old?.spec)
    const isFullName = metadata.name === `${spec.names.plural ?? ""}.${spec.group ?? ""}`
    return [
      ...(old || isFullName
        ? []
        : [invalid("metadata.name", metadata.name, 'must be spec.names.plural+"."+spec.group')]),
      ...ofSpec,
      ...(!rulesCanBeEstimated(ofSpec) || (old && limitErrors(old.spec).length > 0) ? [] : limitErrors(spec)),
      ...(old ? changeErrors(spec, old) : []),
      ...ofStored,
      ...approvalErrors(definition, old),
      ...(spec.preserveUnknownFields && !old?.spec.preserveUnknownFields
        ? [invalid("spec.preserveUnknownFields", true, noUnknownFields)]
        : []),
    ]
  },
})

const unknownFormatsOf = ({ spec }: Definition): string[] => [
  ...new Set(
    (spec.versions ?? []).flatMap(({ schema }) =>
      schema?.openAPIV3Schema ? unknownFormats(schema.openAPIV3Schema) : [],
    ),
  ),
]

/** Warnings about CRD features that are not simulated. */
function notSimulated({ spec }: Definition): string[] {
  return (spec.versions ?? [])
    .flatMap(({ schema }) => unsupportedCel(schema?.openAPIV3Schema))
    .map((part) => `validation rules are skipped if they use CEL that is not simulated: ${part}`)
}

const noUnknownFields =
  "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead"

/**
 * Rejects changes to the group and plural and, once the CRD is Established, to the scope and kind, because they
 * determine where its objects are stored and served. Upstream: ValidateCustomResourceDefinitionUpdate.
 */
function changeErrors({ scope, group, names }: Spec, { spec: old, status }: Definition): FieldError[] {
  const isEstablished = status?.conditions?.some(
    (condition) => condition.type === "Established" && condition.status === "True",
  )
  return [
    ...(isEstablished
      ? [...immutable("spec.scope", scope, old.scope), ...immutable("spec.names.kind", names.kind, old.names.kind)]
      : []),
    ...immutable("spec.group", group, old.group),
    ...immutable("spec.names.plural", names.plural, old.names.plural),
  ]
}

/** Adds the storage version to status.storedVersions. */
function noteStored(definition: Definition): void {
  const { spec, status } = definition
  const version = spec.versions?.find(({ storage }) => storage)?.name
  if (status && version && !status.storedVersions?.includes(version))
    definition.status = { ...status, storedVersions: [...(status.storedVersions ?? []), version] }
}

/**
 * Splits the versions as the real server's internal CRD type does: a field such as `schema` that is equal in all
 * versions moves to `shared`. Error paths follow that form.
 */
function common(versions: readonly Version[]): {
  readonly shared: Partial<Shared>
  readonly versions: readonly Version[]
} {
  const [first] = versions
  const same = new Set<string>(
    shared.filter((field) => versions.every((version) => equalJson(version[field], first?.[field]))),
  )
  const pick = (version: Version | undefined, areShared: boolean): object =>
    Object.fromEntries(Object.entries(version ?? {}).filter(([field]) => same.has(field) === areShared))
  return { shared: pick(first, true), versions: versions.map((version) => pick(version, false) as Version) }
}

const isWord = joinReasons(isLabel1035)

const rulesCanBeEstimated = (errors: readonly FieldError[]): boolean =>
  errors.every(({ field }) => !field.includes("openAPIV3Schema") || field.includes("x-kubernetes-validations"))

function limitErrors(spec: Partial<Spec>): FieldError[] {
  const { shared, versions } = common(spec.versions ?? [])
  return [
    ["spec.validation", shared] as const,
    ...versions.map((version, i) => [`spec.versions[${i}].schema`, version] as const),
  ].flatMap(([at, { schema }]) =>
    schema?.openAPIV3Schema ? ruleLimitErrors(schema.openAPIV3Schema, `${at}.openAPIV3Schema`) : [],
  )
}

/** Validates a CRD's spec. Upstream: validateCustomResourceDefinitionSpec. */
function specErrors(spec: Partial<Spec>, old: Partial<Spec> | undefined): FieldError[] {
  const { shared: ofAll, versions } = common(spec.versions ?? [])
  const first = versions[0]?.name
  const isOpen = ofAll.schema?.openAPIV3Schema || old?.versions?.some(({ schema }) => !schema?.openAPIV3Schema)
  return [
    ...requiredFormat("spec.group", spec.group, isGroup),
    ...(spec.scope ? oneOf("spec.scope", spec.scope, ["Cluster", "Namespaced"]) : [required("spec.scope")]),
    ...(isOpen
      ? []
      : versions.flatMap(({ schema }, i) =>
          schema?.openAPIV3Schema ? [] : [required(`spec.versions[${i}].schema.openAPIV3Schema`)],
        )),
    ...versions.flatMap((version, i) => versionErrors(version, `spec.versions[${i}]`, schemaOf(old, version.name))),
    ...versionsErrors(versions, "spec.versions"),
    ...(first ? malformed("spec.version", first, isWord) : []),
    ...nameErrors(spec.names ?? {}, "spec.names"),
    ...sharedErrors(ofAll, "spec", "validation", schemaOf(old, first)),
    ...(spec.conversion ? conversionErrors(spec.conversion, old?.conversion, "spec.conversion") : []),
  ]
}

const schemaOf = (spec: Partial<Spec> | undefined, version: string | undefined): Schema | undefined =>
  spec?.versions?.find(({ name }) => name === version)?.schema?.openAPIV3Schema as Schema | undefined

const isGroup: Format = (group) => {
  const reasons = joinReasons(isSubdomain)(group)
  return reasons.length || group.includes(".") ? reasons : ["should be a domain with at least one dot"]
}

const versionErrors = (version: Version, at: string, old: Schema | undefined): FieldError[] => [
  ...malformed(`${at}.name`, version.name, isWord),
  ...deprecationErrors(version, `${at}.deprecationWarning`),
  ...sharedErrors(version, at, "schema", old),
]

function versionsErrors(versions: readonly Version[], at: string): FieldError[] {
  const wrong = (why: string): FieldError =>
    invalid(at, versions.length ? internalForm("CustomResourceDefinitionVersion", versions) : null, why)
  return [
    ...(new Set(versions.map(({ name }) => name)).size < versions.length
      ? [wrong("must contain unique version names")]
      : []),
    ...(versions.filter(({ storage }) => storage).length === 1
      ? []
      : [wrong("must have exactly one version marked as storage version")]),
  ]
}

function deprecationErrors({ deprecated, deprecationWarning: text }: Version, at: string): FieldError[] {
  if (text === undefined) return []
  if (!deprecated) return [invalid(at, text, "can only be set for deprecated versions")]
  if (!text) return [invalid(at, text, "must not be an empty string")]
  const odd = text.search(/[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u)
  if (odd >= 0)
    return [
      invalid(
        at,
        text,
        `must only contain printable UTF-8 characters; non-printable character found at index ${byteLength(text.slice(0, odd))}`,
      ),
    ]
  return text.length > 256 ? [invalid(at, text, "must be <= 256 characters long")] : []
}

/**
 * Validates the schema, subresources, printer columns and selectable fields, either of one version or shared by all. In
 * error paths, `schemaField` is "schema" for one version and "validation" for the shared fields, as on a real server.
 */
function sharedErrors(
  fields: Partial<Shared>,
  at: string,
  schemaField: "schema" | "validation",
  old: Schema | undefined,
): FieldError[] {
  const { subresources, additionalPrinterColumns: columns = [], selectableFields = [] } = fields
  const schema = fields.schema?.openAPIV3Schema as Schema | undefined
  return [
    ...(schema ? schemaErrors(schema, `${at}.${schemaField}.openAPIV3Schema`, old) : []),
    ...(subresources?.scale ? scaleErrors(subresources.scale, `${at}.subresources.scale`) : []),
    ...columns.flatMap((column, i) => columnErrors(column, `${at}.additionalPrinterColumns[${i}]`)),
    ...(schema ? selectableErrors(selectableFields, schema, `${at}.selectableFields`) : []),
    ...(selectableFields.length && !schema ? [invalid(`${at}.selectableFields`, "", unselectable[schemaField])] : []),
  ]
}

const unselectable = {
  schema: "may only be set when `version.schema.openAPIV3Schema` is not included",
  validation: "may only be set when validations.schema is included",
}

const isPath: Format = (path) => (path.startsWith(".") ? [] : ["must be a simple json path starting with ."])
const isPathUnder =
  (where: string, start: RegExp): Format =>
  (path) => {
    const reasons = isPath(path)
    return reasons.length || start.test(path) ? reasons : [`should be a json path under ${where}`]
  }

/** Validates the JSON paths of the scale subresource. Upstream: ValidateCustomResourceDefinitionSubresources. */
function scaleErrors({ specReplicasPath, statusReplicasPath, labelSelectorPath }: Scale, at: string): FieldError[] {
  return [
    ...requiredFormat(`${at}.specReplicasPath`, specReplicasPath, isPathUnder(".spec", /^\.spec\./)),
    ...requiredFormat(`${at}.statusReplicasPath`, statusReplicasPath, isPathUnder(".status", /^\.status\./)),
    ...(labelSelectorPath
      ? malformed(
          `${at}.labelSelectorPath`,
          labelSelectorPath,
          isPathUnder("either .spec or .status", /^\.(spec|status)\./),
        )
      : []),
  ]
}

const columnTypes = ["boolean", "date", "integer", "number", "string"]
const columnFormats = ["byte", "date", "date-time", "double", "float", "int32", "int64", "password"]
const mustBeAmong = (words: readonly string[]): string => `must be one of ${words.join(",")}`
const isAmong =
  (words: readonly string[]): Format =>
  (word) =>
    words.includes(word) ? [] : [mustBeAmong(words)]

/** Validates one entry of `additionalPrinterColumns`. Upstream: ValidateCustomResourceColumnDefinition. */
function columnErrors({ name, type, format, jsonPath }: Column, at: string): FieldError[] {
  return [
    ...(name ? [] : [required(`${at}.name`)]),
    ...requiredFormat(`${at}.type`, type, isAmong(columnTypes), mustBeAmong(columnTypes)),
    ...(format ? malformed(`${at}.format`, format, isAmong(columnFormats)) : []),
    ...requiredFormat(`${at}.JSONPath`, jsonPath, isPath),
  ]
}

const selectableMax = 8
const selectableTypes = ["string", "boolean", "integer"]

/** Validates `selectableFields` against the schema. Upstream: ValidateCustomResourceSelectableFields. */
function selectableErrors(fields: readonly { readonly jsonPath: string }[], schema: Schema, at: string): FieldError[] {
  const paths = new Set<string>()
  const errors = fields.flatMap(({ jsonPath: path }, i) => {
    const field = `${at}[${i}].jsonPath`
    if (!path) return [required(field)]
    const found = path.includes("[") ? "array notation is not allowed" : schemaAt(schema, path)
    if (typeof found === "string") return [invalid(field, path, `is an invalid path: ${found}`)]
    const isDuplicate = paths.has(path)
    paths.add(path)
    return [
      ...(/^\.metadata(\.|$)/.test(path) ? [invalid(field, path, "must not point to fields in metadata")] : []),
      ...(selectableTypes.includes(found.type ?? "")
        ? []
        : [
            invalid(
              field,
              path,
              "must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.",
            ),
          ]),
      ...(isDuplicate ? [duplicate(field, path)] : []),
    ]
  })
  return paths.size > selectableMax ? [...errors, tooMany(at, paths.size, selectableMax)] : errors
}

const nameFormats = { plural: isWord, singular: isWord, kind: isKindName, listKind: isKindName }

/** Validates `spec.names`. Upstream: ValidateCustomResourceDefinitionNames, plus the checks for required names. */
function nameErrors(names: Partial<Spec["names"]>, at: string): FieldError[] {
  const { kind, listKind, shortNames = [], categories = [] } = names
  const formats = Object.entries(nameFormats) as [keyof typeof nameFormats, Format][]
  const malformedName = (field: string, name: string | undefined, format: Format): FieldError[] =>
    name ? malformed(`${at}.${field}`, name, format) : []
  return [
    ...formats.flatMap(([field]) => (names[field] ? [] : [required(`${at}.${field}`)])),
    ...formats.flatMap(([field, format]) => malformedName(field, names[field], format)),
    ...shortNames.flatMap((name, i) => malformedName(`shortNames[${i}]`, name, isWord)),
    ...(kind && kind === listKind
      ? [invalid(`${at}.listKind`, listKind, "kind and listKind may not be the same")]
      : []),
    ...categories.flatMap((name, i) => malformedName(`categories[${i}]`, name, isWord)),
  ]
}

/** Validates `spec.conversion`. Upstream: validateCustomResourceConversion. */
function conversionErrors({ strategy, webhook }: Conversion, old: Conversion | undefined, at: string): FieldError[] {
  const { clientConfig: client, conversionReviewVersions: versions = [] } = webhook ?? {}
  const errors = strategy ? oneOf(`${at}.strategy`, strategy, ["None", "Webhook"]) : [required(`${at}.strategy`)]
  if (strategy !== "Webhook") {
    const fields = [
      ...(client ? ["webhookClientConfig"] : []),
      ...(versions.length ? ["conversionReviewVersions"] : []),
    ]
    return [
      ...errors,
      ...fields.map((field) => forbidden(`${at}.${field}`, "should not be set when strategy is not set to Webhook")),
    ]
  }
  return [
    ...errors,
    ...(client
      ? clientErrors(client, `${at}.webhookClientConfig`)
      : [required(`${at}.webhookClientConfig`, "required when strategy is set to Webhook")]),
    ...(versions.length
      ? reviewVersionErrors(
          versions,
          `${at}.conversionReviewVersions`,
          old?.webhook ? [old.webhook.conversionReviewVersions] : [],
        )
      : [required(`${at}.conversionReviewVersions`)]),
  ]
}

/**
 * Checks that `status.storedVersions` includes the storage version and lists only versions of the spec. Upstream:
 * ValidateCustomResourceDefinitionStoredVersions.
 */
function storedErrors(stored: readonly string[], versions: readonly Version[]): FieldError[] {
  const at = "status.storedVersions"
  if (!stored.length) return [invalid(at, null, "must have at least one stored version")]
  const isServed = (name: string): boolean => versions.some((version) => version.name === name)
  return [
    ...versions.flatMap(({ name, storage }) =>
      storage && !stored.includes(name) ? [invalid(at, stored, `must have the storage version ${name}`)] : [],
    ),
    ...stored.flatMap((name, i) => (isServed(name) ? [] : [invalid(`${at}[${i}]`, name, missingText(name))])),
  ]
}

const missingText = (name: string): string =>
  `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`

/**
 * Requires the API approval annotation on a CRD in a group under k8s.io or kubernetes.io. Upstream:
 * validateAPIApproval.
 */
function approvalErrors({ metadata, spec }: Definition, old: Definition | undefined): FieldError[] {
  const text = metadata.annotations?.[approval] ?? ""
  const field = `metadata.annotations[${approval}]`
  const needed = `protected groups must have approval annotation "${approval}"`
  if (
    !/(^|\.)(k8s|kubernetes)\.io$/.test(spec.group ?? "") ||
    text.startsWith("unapproved") ||
    /^[a-z][a-z0-9+.-]*:\/\/[^/]+/i.test(text)
  )
    return []
  if (old && (old.metadata.annotations?.[approval] ?? "") === text) return []
  const see = "see https://github.com/kubernetes/enhancements/pull/1111"
  return text
    ? [invalid(field, text, `${needed} with either a URL or a reason starting with "unapproved", ${see}`)]
    : [required(field, `${needed}, ${see}`)]
}
