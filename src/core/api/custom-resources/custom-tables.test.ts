import { isDeepStrictEqual } from "node:util"
import { describe, test } from "vitest"
import type { Json, JsonObject } from "../../base/json.ts"
import { instant, parseInstant } from "../../base/instant.ts"
import { draftOf } from "../draft.ts"
import { fieldErrorText, type FieldError } from "../field-error.ts"
import { fieldValue } from "../field-selectors.ts"
import type { Kind } from "../kind.ts"
import type { ApiObject } from "../meta.ts"
import { prepareForUpdate } from "../strategy.ts"
import { expectKnownFailures } from "../../../dev/testing/known-failures.ts"
import { readTable } from "../../../dev/testing/tables.ts"
import { schemaAt } from "./definition-schema.ts"
import { customResourceDefinition } from "../kinds/apiextensions/custom-resource-definition.ts"
import { structuralErrors, type Schema } from "./structural-schema.ts"
import { validateRules } from "../cel/validation-rules.ts"
import { cellOf } from "./columns.ts"
import type { Definition, Version } from "./definition.ts"
import { embeddedErrors, readEmbedded, readMetadata } from "./embedded.ts"
import { kindsOf } from "./kinds.ts"
import { listErrors } from "./list-errors.ts"
import { applyDefaults, prune, pruneNulls } from "./shape.ts"
import { valueErrors } from "./value-errors.ts"
import { knownFormat } from "./value-formats.ts"
import { byVersionPriority } from "./version-order.ts"

/**
 * Returns whether a row of an upstream test table passes. There is one runner for each Go test, because their rows have
 * different fields.
 */
type Runner = (row: never) => boolean

const tables = ["crd-definitions", "crd-pruning-and-defaulting", "crd-printer-columns", "crd-validation", "versions"]

/** Rows hold objects either as values or as JSON text. */
const jsonOf = (given: Json): Json => (typeof given === "string" ? (JSON.parse(given) as Json) : draftOf(given))

/** Rows store large integers as strings. This converts them to (rounded) numbers. */
const rounded = <T>(row: T): T => JSON.parse(JSON.stringify(row).replaceAll(/\{"\$int64":"(-?\d+)"\}/g, "$1")) as T

const texts = (errors: readonly FieldError[]): string[] => errors.map(fieldErrorText).toSorted()
const isSame = (a: unknown, b: unknown): boolean =>
  isDeepStrictEqual(JSON.parse(JSON.stringify(a ?? null)), JSON.parse(JSON.stringify(b ?? null)))

/** The kind of a CRD whose only version has these fields. */
function kindWith(more: Partial<Version>): Kind {
  const version = { name: "v1", served: true, storage: true, ...more } as Version
  const names = { kind: "Foo", plural: "foos", singular: "foo", listKind: "FooList" }
  const definition = {
    metadata: { name: "foos.test" },
    spec: { group: "test", scope: "Namespaced", names, versions: [version] },
    status: { acceptedNames: names, conditions: [{ type: "Established", status: "True" }] },
  } as unknown as Definition
  return kindsOf(definition)[0] as Kind
}

interface Placed {
  readonly errorType: string
  readonly path: { readonly name: string; readonly parent?: Placed["path"] }
}
/** Formats an upstream field path without its root: "root.array[1]" becomes "array[1]". */
const pathOf = ({ name, parent }: Placed["path"]): string =>
  parent && parent.name !== "root" ? `${pathOf(parent)}.${name}` : name
const arePlaced = (errors: readonly FieldError[], expected: readonly Placed[] = []): boolean =>
  isSame(
    errors.map(({ type, field }) => `${type} ${field}`).toSorted(),
    expected.map(({ errorType, path }) => `${errorType} ${pathOf(path)}`).toSorted(),
  )

interface ValueRow {
  readonly schema: Schema
  readonly objects?: readonly JsonObject[]
  readonly failingObjects?: readonly {
    readonly object: JsonObject
    readonly oldObject?: JsonObject
    readonly expectErrs: readonly string[]
  }[]
}

const embedded: Schema = { type: "object", "x-kubernetes-embedded-resource": true }
const withEmbedded: Schema = {
  properties: {
    embedded,
    nested: { ...embedded, properties: { embedded } },
    items: { items: embedded },
    additionalProperties: { additionalProperties: embedded },
  },
}

const numbers: Schema = {
  type: "object",
  properties: {
    numArray: { type: "array", "x-kubernetes-list-type": "set", items: { type: "integer" } },
    status: { type: "object", properties: { phase: { type: "string" } } },
  },
}
const onStatus = { subresource: "status", now: instant(0) }

const errorsOf = (object: JsonObject, schema: Schema, old?: JsonObject): readonly FieldError[] => [
  ...valueErrors(object, schema, old && { value: old }),
  ...validateRules(object, schema, old).errors,
]

const runners: Readonly<Record<string, Runner>> = {
  TestValidateCustomResource: ({ schema, objects = [], failingObjects = [] }: ValueRow) =>
    objects.every((object) => errorsOf(object, schema).length === 0) &&
    failingObjects.every(({ object, oldObject, expectErrs }) =>
      isSame(texts(errorsOf(object, schema, oldObject)), expectErrs.toSorted()),
    ),
  TestValidateListSetsAndMaps: ({
    obj,
    schema,
    errors,
  }: {
    obj: JsonObject
    schema?: Schema
    errors?: readonly Placed[]
  }) => arePlaced(listErrors(obj, schema), errors),
  TestGetUnrecognizedFormats: ({
    schema: { type, format = "" },
    expectedFormats,
  }: {
    schema: Schema
    expectedFormats: readonly string[]
  }) =>
    (format !== "" && knownFormat({ type: Array.isArray(type) ? "" : (type ?? ""), format }) === "") ===
    expectedFormats.length > 0,
  TestCoerce({
    json,
    schema,
    includeRoot,
    expected,
    expectedUnknownFields = [],
  }: {
    json: Json
    schema?: Schema
    includeRoot: boolean
    expected: Json
    expectedUnknownFields?: readonly string[]
  }) {
    const value = jsonOf(json)
    const read = readEmbedded(value, includeRoot ? { ...schema, "x-kubernetes-embedded-resource": true } : schema)
    return (
      !("field" in read) && isSame(value, jsonOf(expected)) && isSame(read, includeRoot ? expectedUnknownFields : read)
    )
  },
  TestGetObjectMetaWithOptions({
    obj,
    expectedErr,
    expectedObject,
  }: {
    obj: { metadata: JsonObject }
    expectedErr: string
    expectedObject?: JsonObject
  }) {
    const read = readMetadata(obj.metadata, "")
    return read.ok ? expectedErr === "" && isSame(read.value.metadata, expectedObject) : read.error === expectedErr
  },
  TestValidateEmbeddedResource: ({ object }: { object: JsonObject }) => embeddedErrors(object, embedded).length === 0,
  TestValidate: ({
    object,
    errors,
    includeRoot,
  }: {
    object: string
    errors: readonly Placed[]
    includeRoot: boolean
  }) =>
    arePlaced(
      embeddedErrors(
        jsonOf(object),
        includeRoot ? { ...withEmbedded, "x-kubernetes-embedded-resource": true } : withEmbedded,
      ),
      errors,
    ),
  TestPrune({
    json,
    schema,
    isResourceRoot,
    expectedObject,
    expectedPruned = [],
  }: {
    json: Json
    schema?: Schema
    isResourceRoot: boolean
    expectedObject: Json
    expectedPruned?: readonly string[]
  }) {
    const value = jsonOf(json)
    const unknown = prune(value, isResourceRoot ? { ...schema, "x-kubernetes-embedded-resource": true } : schema)
    return isSame(value, jsonOf(expectedObject)) && isSame(unknown, expectedPruned)
  },
  TestDefault({ json, schema, expected }: { json: Json; schema?: Schema; expected: Json }) {
    const value = jsonOf(json)
    applyDefaults(value, schema)
    return isSame(value, jsonOf(expected))
  },
  TestPruneNonNullableNullsWithoutDefaults({
    json,
    schema,
    expected,
  }: {
    json: Json
    schema?: Schema
    expected: Json
  }) {
    const value = jsonOf(json)
    pruneNulls(value, schema)
    return isSame(value, jsonOf(expected))
  },
  TestPrepareForUpdate({ obj, old, expected }: { obj: ApiObject; old: ApiObject; expected: JsonObject }) {
    const [draft, before] = [
      { ...draftOf(obj), metadata: {} },
      { ...old, metadata: {} },
    ] as [ApiObject, ApiObject]
    prepareForUpdate(kindWith({ subresources: { status: {} } }), draft, before, onStatus)
    return isSame(draft, { metadata: {}, ...expected })
  },
  TestStatusStrategyValidateUpdate: ({ obj, old, isValid }: { obj: ApiObject; old: ApiObject; isValid: boolean }) =>
    (kindWith({ schema: { openAPIV3Schema: numbers as never }, subresources: { status: {} } }).validate(
      obj,
      old,
      onStatus,
    ).length ===
      0) ===
    isValid,
  TestStatusStrategyValidateUpdateForLegacyV1beta1: (row) =>
    (runners["TestStatusStrategyValidateUpdate"] as Runner)(row),
  TestStrategyPrepareForUpdate({
    obj,
    old,
    expected,
    statusEnabled,
  }: {
    obj: ApiObject
    old: ApiObject
    expected: JsonObject
    statusEnabled: boolean
  }) {
    const draft = draftOf(obj)
    prepareForUpdate(kindWith({ subresources: statusEnabled ? { status: {} } : {} }), draft, old, {
      ...onStatus,
      subresource: "",
    })
    return isSame(draft, expected)
  },
  TestSelectableFields: ({
    obj,
    selectableFields,
    expectFields,
  }: {
    obj: ApiObject
    selectableFields: { jsonPath: string }[]
    expectFields: Record<string, string>
  }) =>
    Object.entries(expectFields).every(
      ([field, value]) => fieldValue(kindWith({ selectableFields }), obj, field) === value,
    ),
  Test_cellForJSONValue({ headerType, value, want = null }: { headerType: string; value: Json; want?: Json }) {
    // Orrery's `cellOf` converts any value to a string, as the server does, whereas the Go function that this table
    // tests accepts only strings.
    if (headerType === "string" && typeof value !== "string")
      return cellOf(headerType, value, instant(0)) === JSON.stringify(value)
    return isSame(cellOf(headerType, value, parseInstant("2026-11-20T18:43:30Z") ?? instant(0)), want)
  },
  Test_convertor_ConvertToTable: ({ args }: { args: { obj: ApiObject } }) =>
    isSame(kindWith({}).columns[0]?.of(args.obj, instant(0)), "blah"),
  TestValidateFieldPath: ({ schema, fieldPath, errMsg }: { schema: Schema; fieldPath: string; errMsg: string }) =>
    (typeof schemaAt(schema, fieldPath) === "string") === (errMsg !== ""),
  TestValidateCustomResourceDefinitionStoredVersions: ({
    storageVersion,
    storedVersions,
    versions,
    errors = [],
  }: {
    storageVersion: string
    storedVersions: string[]
    versions: string[]
    errors?: readonly object[]
  }) =>
    customResourceDefinition.validate?.(
      {
        metadata: {},
        spec: { names: {}, versions: versions.map((name) => ({ name, storage: name === storageVersion })) },
        status: { storedVersions },
      } as never,
      undefined,
      onStatus,
    ).length === errors.length,
  Test_validateDeprecationWarning({
    deprecated,
    warning,
    want = [],
  }: {
    deprecated: boolean
    warning: string
    want?: readonly string[]
  }) {
    const versions = [{ name: "v1", served: true, storage: true, deprecated, deprecationWarning: warning }]
    const errors =
      customResourceDefinition.validate?.(
        { metadata: { name: "a.b" }, spec: { names: {}, versions } } as never,
        undefined,
        { ...onStatus, subresource: "" },
      ) ?? []
    return isSame(
      errors
        .filter(({ field }) => field.endsWith("deprecationWarning"))
        .map(({ body }) => body.slice(`Invalid value: ${JSON.stringify(warning)}: `.length)),
      want,
    )
  },
  TestValidateStructuralCompleteness: ({ schema, error }: { schema: Schema; error: string }) =>
    isSame(
      texts(structuralErrors(schema, ""))
        .filter((text) => text.includes("because it is defined in"))
        .map((text) => text.replaceAll(/(^|in )\./g, "$1")),
      error === "" ? [] : [error],
    ),
  TestCompareKubeAwareVersionStrings: ({
    v1,
    v2,
    expectedGreater,
  }: {
    v1: string
    v2: string
    expectedGreater: boolean
  }) => byVersionPriority(v1, v2) < 0 === expectedGreater,
}

const listFile = new URL("custom-failing.txt", import.meta.url)

describe("upstream's custom resource test tables", () => {
  const cases = tables
    .flatMap((name) => readTable(name) ?? [])
    .filter(
      ({ id, test: name }) =>
        !id.includes("version") || id.includes("apiextensions") || name === "TestCompareKubeAwareVersionStrings",
    )
  test.skipIf(cases.length === 0)(
    "pass, except for a list of known failures that may only shrink (needs tables/: set ORRERY_SHARED to the folder that holds it)",
    () => {
      const failing = cases
        .filter((item) => !runners[item.test ?? ""]?.(rounded(item.value) as never))
        .map(({ id }) => id)
      console.log(`${cases.length - failing.length} of ${cases.length} rows hold`)
      expectKnownFailures(listFile, failing)
    },
  )
})
