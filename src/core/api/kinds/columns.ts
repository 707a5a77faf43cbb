import { humanDuration } from "../../base/duration.ts"
import { micros } from "../../base/time.ts"
import type { Instant } from "../../base/instant.ts"
import { parseInstant } from "../../base/instant.ts"
import type { ColumnOptions } from "../kind.ts"
import type { ApiObject } from "../meta.ts"

/** The time since an RFC 3339 timestamp as kubectl shows it, such as "3m10s". "<unknown>" without a valid timestamp. */
export function ageOf(time: string | undefined | null, now: Instant): string {
  const at = time ? parseInstant(time) : undefined
  return at === undefined ? "<unknown>" : humanDuration(micros(now - at))
}

export const nameColumn: ColumnOptions<ApiObject> = { name: "Name", of: ({ metadata }) => metadata.name }
export const ageColumn: ColumnOptions<ApiObject> = {
  name: "Age",
  of: ({ metadata }, now) => ageOf(metadata.creationTimestamp, now),
}

/** The Name and Created At columns, for kinds that have no specific columns. */
export const plainColumns: readonly ColumnOptions<ApiObject>[] = [
  nameColumn,
  { name: "Created At", type: "date", of: ({ metadata }) => metadata.creationTimestamp ?? "" },
]

/** A column that is shown only with `-o wide`. */
export const wide = <T>(name: string, of: ColumnOptions<T>["of"]): ColumnOptions<T> => ({ name, of, priority: 1 })

export const integer = <T>(name: string, of: ColumnOptions<T>["of"]): ColumnOptions<T> => ({
  name,
  type: "integer",
  of,
})

/** Formats an optional boolean. */
export const flagText = (flag: boolean | undefined): string =>
  flag === undefined ? "<unset>" : flag ? "True" : "False"
