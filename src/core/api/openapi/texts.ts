import type { Json } from "../../base/json.ts"
import { readSchemas } from "./read-schemas.ts"

/** An OpenAPI v3 schema. */
export type Schema = {
  readonly description?: string
  readonly type?: string
  readonly format?: string
  readonly required?: readonly string[]
  readonly properties?: Readonly<Record<string, Schema>>
  readonly items?: Schema
  readonly additionalProperties?: Schema
  readonly enum?: readonly string[]
  readonly default?: Json
  readonly allOf?: readonly Schema[]
  readonly oneOf?: readonly Schema[]
  readonly $ref?: string
  readonly "x-kubernetes-group-version-kind"?: readonly {
    readonly group: string
    readonly kind: string
    readonly version: string
  }[]
  readonly "x-kubernetes-patch-merge-key"?: string
  readonly "x-kubernetes-patch-strategy"?: string
}

type Schemas = Readonly<Record<string, Schema>>

/** About a megabyte of JSON, read on first use. */
const read: Schemas[] = []

/** The schemas of all built-in types, by name. */
export const builtinSchemas = (): Schemas => (read[0] ??= JSON.parse(readSchemas()) as Schemas)
