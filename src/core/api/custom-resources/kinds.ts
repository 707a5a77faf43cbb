import { equalJson, type Json, type JsonObject } from "../../base/json.ts"
import { textAt } from "../../base/json-path.ts"
import { derived } from "../../base/memo.ts"
import { refusal, success, type Result } from "../../base/result.ts"
import { deepFreeze } from "../../base/freeze.ts"
import { draftOf } from "../draft.ts"
import { fieldErrorText, invalid, type FieldError } from "../field-error.ts"
import { instant, parseInstant } from "../../base/instant.ts"
import { JsonPath } from "../jsonpath/evaluate.ts"
import { valueText } from "../jsonpath/evaluate.ts"
import { defineKind, type ConversionWebhook, type Kind, type KindOptions, type Reader } from "../kind.ts"
import { fieldsOf, parseApiVersion, type ApiObject, type Status } from "../meta.ts"
import { isQualifiedName } from "../names.ts"
import { badRequest, invalid as invalidObject } from "../status.ts"
import type { Decoded } from "../schema/decode.ts"
import { hasRules, validateRules, type RuleResults } from "../cel/validation-rules.ts"
import type { Schema } from "./structural-schema.ts"
import { columnsOf, firstAt } from "./columns.ts"
import { conditionOf, isTrue, type Definition, type Version } from "./definition.ts"
import { embeddedErrors, readEmbedded, readMetadata } from "./embedded.ts"
import { listErrors } from "./list-errors.ts"
import { mergeTypeOfSchema } from "./merge-type.ts"
import { scaleErrors } from "./scale-errors.ts"
import { applyDefaults, prune, pruneNulls, type Fields } from "./shape.ts"
import { valueErrors } from "./value-errors.ts"
import { byVersionPriority } from "./version-order.ts"

/**
 * The kinds of a CustomResourceDefinition: one per served version, the preferred one first, and none until it is
 * established. A terminating CRD also serves its storage version, so that its objects can be deleted.
 */
export const kindsOf = derived((definition: Definition): readonly Kind[] => {
  const versions = isTrue(definition, "Established")
    ? definition.spec.versions
        .filter(({ served, storage }) => served || (storage && definition.metadata.deletionTimestamp !== undefined))
        .toSorted((a, b) => byVersionPriority(a.name, b.name))
    : []
  return versions.map((version) => kindOf(definition, version))
})

const schemaOf = ({ schema }: Version): Schema | undefined => schema?.openAPIV3Schema as Schema | undefined

function kindOf(definition: Definition, version: Version): Kind {
  const { spec, status } = definition
  const {
    kind = "",
    plural = "",
    singular = "",
    listKind = "",
    shortNames = [],
    categories = [],
  } = status?.acceptedNames ?? {}
  const { subresources = {} } = version
  const warning = version.deprecated ? version.deprecationWarning || deprecation(definition, version) : undefined
  const conversionWebhook = conversionWebhookOf(definition)
  return defineKind({
    kind,
    plural,
    singular,
    listKind,
    shortNames,
    categories,
    group: spec.group,
    version: version.name,
    namespaced: spec.scope === "Namespaced",
    schema: "",
    what: "kind.custom",
    subresources: [...(subresources.status ? ["status"] : []), ...(subresources.scale ? ["scale"] : [])],
    ...(subresources.scale ? { scale: pathsOf(subresources.scale) } : {}),
    ...(warning ? { deprecated: warning } : {}),
    allowUnconditionalUpdate: false,
    columns: columnsOf(version),
    selectable: Object.fromEntries(
      (version.selectableFields ?? []).map(({ jsonPath }) => [jsonPath.slice(1), readerOf(jsonPath)]),
    ),
    view: viewOf(definition, version),
    verbs: ["delete", "deletecollection", "get", "list", "patch", "create", "update", "watch"],
    defined: {
      ...(conversionWebhook && { conversionWebhook }),
      checkTypeMeta: (body, beginning) =>
        checkTypeMeta({ apiVersion: `${spec.group}/${version.name}`, kind }, body, beginning),
      read: (body) => readBody(body, schemaOf(version)),
      openApi: (commonProperties) => openApiOf(commonProperties, schemaOf(version)),
      mergeType: () => mergeTypeOfSchema(schemaOf(version)),
      delayCreatesUntil: instant(
        (parseInstant(conditionOf(definition, "Established")?.lastTransitionTime ?? "") ?? 0) + propagationMicros,
      ),
      createForbiddenReason: isTrue(definition, "Terminating")
        ? "create not allowed while custom resource definition is terminating"
        : "",
    },
    ...rulesOf(version),
  })
}

const propagationMicros = 2_000_000

const pathsOf = ({
  specReplicasPath,
  statusReplicasPath,
  labelSelectorPath,
}: NonNullable<NonNullable<Version["subresources"]>["scale"]>): NonNullable<Kind["scale"]> => ({
  replicas: specReplicasPath.slice(1),
  statusReplicas: statusReplicasPath.slice(1),
  ...(labelSelectorPath ? { selector: labelSelectorPath.slice(1) } : {}),
})

/** The default warning for a deprecated version, which names a replacement if there is one. */
function deprecation({ spec }: Definition, { name }: Version): string {
  const [better] = spec.versions
    .filter((each) => each.served && !each.deprecated && byVersionPriority(each.name, name) < 0)
    .toSorted((a, b) => byVersionPriority(a.name, b.name))
  return `${spec.group}/${name} ${spec.names.kind} is deprecated${better ? `; use ${spec.group}/${better.name} ${spec.names.kind}` : ""}`
}

function readerOf(jsonPath: string): Reader<ApiObject> {
  const path = new JsonPath(`{${jsonPath}}`, { allowMissingKeys: true })
  return (object) => {
    const value = firstAt(path, object)
    return value === null ? "" : valueText(value)
  }
}

function conversionWebhookOf({ spec }: Definition): ConversionWebhook | undefined {
  const clientConfig = spec.conversion?.strategy === "Webhook" ? spec.conversion.webhook?.clientConfig : undefined
  if (!clientConfig) return undefined
  const apiVersionOf = (version: Version | undefined): string => `${spec.group}/${version?.name}`
  return {
    clientConfig,
    storageVersion: apiVersionOf(spec.versions.find(({ storage }) => storage)),
    normalize(object) {
      const draft = draftOf(object)
      const version = spec.versions.find((each) => apiVersionOf(each) === object.apiVersion)
      pruneDraft(draft, version && schemaOf(version))
      applyDefaults(draft, version && schemaOf(version))
      return deepFreeze(draft)
    },
  }
}

/**
 * Converts objects between the storage version and a served version. Without a webhook, versions differ only in name
 * and in the fields that their schemas keep. Defaults come from the version in which an object is stored.
 */
function viewOf(definition: Definition, version: Version): NonNullable<Kind["view"]> {
  const { spec } = definition
  const schemas = new Map(spec.versions.map((each) => [`${spec.group}/${each.name}`, schemaOf(each)]))
  const into = (draft: ApiObject, { name }: Version): ApiObject => {
    draft.apiVersion = `${spec.group}/${name}`
    pruneDraft(draft, schemas.get(draft.apiVersion))
    return deepFreeze(draft)
  }
  const stored = conversionWebhookOf(definition) ? version : spec.versions.find(({ storage }) => storage)
  return {
    of: undefined,
    toStored: (object) => into(draftOf(object), stored ?? version),
    fromStored(object) {
      const draft = draftOf(object)
      const schema = schemas.get(object.apiVersion)
      pruneDraft(draft, schema)
      applyDefaults(draft, schema)
      return into(draft, version)
    },
  }
}

/**
 * Removes unknown fields in place, and the nulls of fields that are not nullable and have no default. Returns the paths
 * of the unknown fields. Metadata is handled separately.
 */
function pruneDraft(draft: JsonObject, schema: Schema | undefined): readonly string[] {
  const whole: Schema = { ...schema, "x-kubernetes-embedded-resource": true }
  const unknown = prune(draft, whole)
  pruneNulls(draft, schema)
  return unknown
}

/**
 * Checks a body's `kind` and `apiVersion`, which custom resources must state explicitly. `beginning` is the start of
 * the body's text, for the error message.
 */
function checkTypeMeta(
  expected: { readonly apiVersion: string; readonly kind: string },
  body: JsonObject,
  beginning: string,
): Status | undefined {
  const { kind, apiVersion, metadata } = body
  if (!kind)
    return badRequest(
      `the object provided is unrecognized (must be of type ${expected.kind}): Object 'Kind' is missing in '${JSON.stringify(body)}' (${beginning})`,
    )
  if (apiVersion !== expected.apiVersion)
    return badRequest(
      `the API version in the data (${typeof apiVersion === "string" ? apiVersion : ""}) does not match the expected API version (${expected.apiVersion})`,
    )
  if (kind === expected.kind || typeof kind !== "string") return undefined
  return invalidObject(
    { group: parseApiVersion(expected.apiVersion).group, kind },
    textAt({ metadata: metadata ?? null }, "metadata", "name"),
    [invalid("kind", kind, `must be ${expected.kind}`)],
  )
}

function readBody(body: JsonObject, schema: Schema | undefined): Result<Decoded> {
  const draft = draftOf(body) as Fields
  const metadata = readMetadata(body["metadata"] ?? {}, "")
  if (!metadata.ok) return refusal(metadata.error)
  const unknown = pruneDraft(draft, schema)
  const embedded = readEmbedded(draft, schema)
  if ("field" in embedded) return refusal(fieldErrorText(embedded))
  draft["metadata"] = metadata.value.metadata
  return success({
    value: draft as ApiObject,
    unknownFields: [...metadata.value.unknownFields, ...unknown, ...embedded],
  })
}

type Rules = Pick<
  KindOptions<ApiObject>,
  "defaults" | "prepareForCreate" | "prepareForUpdate" | "validate" | "warnings"
>

/** Defaulting and validation. Upstream: the strategy of custom resources. */
function rulesOf(version: Version): Rules {
  const schema = schemaOf(version)
  const ofStatus = schema?.properties?.["status"]
  const scale = version.subresources?.scale
  const usesRules = hasRules(schema)
  return {
    defaults: (draft) => applyDefaults(draft, schema),
    prepareForCreate: ({ metadata }) => void (metadata.generation = 1),
    prepareForUpdate(draft, old, { subresource }) {
      if (subresource === "status") draft.metadata = draftOf(old.metadata)
      else draft.metadata.generation = (old.metadata.generation ?? 1) + (isSame(draft, old) ? 0 : 1)
    },
    validate(object, old, { subresource }) {
      const errors = shapeErrors(object, old, subresource)
      if (!usesRules) return errors
      return [
        ...errors,
        ...(errors.some(({ type }) => blocking.has(type))
          ? [invalid("", null, unchecked)]
          : ruleResults(object, old).errors),
      ]
    },
    warnings: (object, old) => [
      ...finalizerWarnings(object, old),
      ...(usesRules && old ? ruleResults(object, old).warnings : []),
    ],
  }

  function ruleResults(object: ApiObject, old: ApiObject | undefined): RuleResults {
    return validateRules(object, schema ?? {}, old)
  }

  function shapeErrors(object: ApiObject, old: ApiObject | undefined, subresource: string): FieldError[] {
    const [value, before] = [object, old] as unknown as readonly [Json, Json | undefined]
    const lists = before !== undefined && listErrors(before, schema).length > 0 ? [] : listErrors(value, schema)
    if (subresource === "status")
      return [...(ofStatus ? statusErrors(object, old, ofStatus) : []), ...scaleErrors(value, scale, true), ...lists]
    return [
      ...(schema ? valueErrors(value, schema, before === undefined ? undefined : { value: before }) : []),
      ...scaleErrors(value, scale, false),
      ...embeddedErrors(value, schema),
      ...lists,
    ]
  }
}

/** Error types that prevent the CEL rules from being evaluated. */
const blocking: ReadonlySet<string> = new Set([
  "FieldValueNotSupported",
  "FieldValueRequired",
  "FieldValueTooLong",
  "FieldValueTooMany",
  "FieldValueTypeInvalid",
])
const unchecked =
  "some validation rules were not checked because the object was invalid; correct the existing errors to complete validation"

/** Whether two objects are equal apart from their metadata. */
const isSame = (draft: ApiObject, old: ApiObject): boolean =>
  equalJson({ ...fieldsOf(draft), metadata: null }, { ...fieldsOf(old), metadata: null })

function statusErrors(object: ApiObject, old: ApiObject | undefined, schema: Schema): FieldError[] {
  const { status } = fieldsOf(object)
  const before = old && fieldsOf(old)["status"]
  return status === undefined
    ? []
    : valueErrors(status, schema, before === undefined ? undefined : { value: before }, "status")
}

const standardFinalizers: readonly string[] = ["orphan", "foregroundDeletion", "kubernetes"]

const finalizerWarnings = ({ metadata }: ApiObject, old: ApiObject | undefined): readonly string[] =>
  (metadata.finalizers ?? [])
    .filter((finalizer) => !old?.metadata.finalizers?.includes(finalizer))
    .toSorted()
    .flatMap(finalizerNameWarnings)

function finalizerNameWarnings(finalizer: string): readonly string[] {
  const warning = (why: string): string => `metadata.finalizers: ${JSON.stringify(finalizer)}: ${why}`
  const plain =
    finalizer.includes("/") || standardFinalizers.includes(finalizer)
      ? []
      : [
          warning(
            `prefer a domain-qualified finalizer name ${finalizer.includes(".") ? "including a path (/) " : ""}to avoid accidental conflicts with other finalizer writers`,
          ),
        ]
  return [...isQualifiedName(finalizer).map(warning), ...plain]
}

/**
 * The published OpenAPI schema of a custom kind. A kind without a schema may have any fields, so none are listed for
 * it.
 */
function openApiOf(commonProperties: JsonObject, schema: Schema | undefined): JsonObject {
  if (!schema) return { type: "object" }
  return {
    ...schema,
    properties: {
      ...commonProperties,
      ...schema.properties,
      ...commonProperties,
    },
  }
}
