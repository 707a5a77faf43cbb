import type { Json } from "../../base/json.ts"
import { parseInstant, type Instant } from "../../base/instant.ts"
import { JsonPath, valueText } from "../jsonpath/evaluate.ts"
import { JsonPathError } from "../jsonpath/nodes.ts"
import type { ColumnOptions } from "../kind.ts"
import type { ApiObject } from "../meta.ts"
import { ageOf, nameColumn } from "../kinds/columns.ts"
import type { Version } from "./definition.ts"

type Printed = NonNullable<Version["additionalPrinterColumns"]>[number]

/** The columns of a kind that defines none. */
const defaultColumns: readonly Printed[] = [{ name: "Age", type: "date", jsonPath: ".metadata.creationTimestamp" }]

/**
 * The name column and the CRD's printer columns. The first column with an invalid path is left out, and so are all
 * after it. Upstream: tableconvertor.
 */
export function columnsOf({ additionalPrinterColumns: printed = [] }: Version): readonly ColumnOptions<ApiObject>[] {
  const columns: ColumnOptions<ApiObject>[] = [nameColumn]
  for (const column of printed.length > 0 ? printed : defaultColumns) {
    const path = pathOf(column.jsonPath)
    if (!path) break
    columns.push(columnOf(column, path))
  }
  return columns
}

function pathOf(jsonPath: string): JsonPath | undefined {
  try {
    return new JsonPath(`{${jsonPath}}`, { allowMissingKeys: true })
  } catch (error) {
    if (error instanceof JsonPathError) return undefined
    throw error
  }
}

function columnOf(
  { name, type, format = "", priority = 0, description, jsonPath }: Printed,
  path: JsonPath,
): ColumnOptions<ApiObject> {
  return {
    name,
    type: type as "string",
    format,
    priority: priority as 0,
    description: description || `Custom resource definition column (in JSONPath format): ${jsonPath}`,
    of: (object, now) => cellOf(type, firstAt(path, object), now),
  }
}

/** The first match of a path, or null. */
export function firstAt(path: JsonPath, object: Json): Json {
  try {
    return path.find(object)[0]?.[0] ?? null
  } catch (error) {
    if (error instanceof JsonPathError) return null
    throw error
  }
}

/**
 * Converts a value to a cell of the column's type. A string column shows any value as text. In other columns, a value
 * of another type gives null.
 */
export function cellOf(type: string, value: Json, now: Instant): Json {
  if (value === null) return null
  if (type === "string") return valueText(value)
  if (type === "date")
    return typeof value !== "string"
      ? null
      : value !== "" && parseInstant(value) === undefined
        ? "<invalid>"
        : ageOf(value, now)
  if (type === "boolean") return typeof value === "boolean" ? value : null
  if (typeof value !== "number") return null
  return type === "integer" ? Math.trunc(value) : value
}
