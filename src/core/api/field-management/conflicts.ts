import { goQuote } from "../go-text.ts"
import type { Status } from "../meta.ts"
import { failure } from "../status.ts"
import type { Entry } from "./entries.ts"
import { pathsOf } from "./field-set.ts"
import type { Conflict } from "./ownership.ts"

/** The 409 response to an apply that would change fields of other managers. */
export function applyConflict(conflicts: readonly Conflict<Entry>[]): Status {
  const groups = conflicts
    .map(({ owner, fields }) => ({ owner: ownerText(owner), paths: pathsOf(fields) }))
    .toSorted((a, b) => (a.owner < b.owner ? -1 : 1))
  const causes = groups.flatMap(({ owner, paths }) =>
    paths.map((field) => ({ reason: "FieldManagerConflict", message: `conflict with ${owner}`, field })),
  )
  const lines = groups.flatMap(({ owner, paths }) => [`conflicts with ${owner}:`, ...paths.map((path) => `- ${path}`)])
  const [first] = causes
  const message =
    causes.length === 1 && first
      ? `Apply failed with 1 conflict: ${first.message}: ${first.field}`
      : `Apply failed with ${causes.length} conflicts: ${lines.join("\n")}`
  return failure(409, "Conflict", message, { causes })
}

function ownerText({ manager = "", subresource, operation, apiVersion }: Entry): string {
  const through = subresource ? ` with subresource ${goQuote(subresource)}` : ""
  return `${goQuote(manager)}${through}${operation === "Update" ? ` using ${apiVersion}` : ""}`
}
