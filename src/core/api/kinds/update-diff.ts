import { structuredPatch } from "diff"
import { equalJson } from "../../base/json.ts"
import { forbidden, type FieldError } from "../field-error.ts"
import { internalForm } from "./internal-form.ts"

/** Rejects a change, and shows it as a unified diff of the server's internal form. Upstream: util/diff. */
export function changeForbidden(type: string, field: string, why: string, now: unknown, before: unknown): FieldError[] {
  return equalJson(internalForm(type, now), internalForm(type, before))
    ? []
    : [forbidden(field, `${why}\n${differenceText(type, now, before)}`)]
}

export function differenceText(type: string, now: unknown, before: unknown): string {
  const [old, own] = [before, now].map((value) => `${JSON.stringify(internalForm(type, value), undefined, 1)}\n`)
  const { hunks } = structuredPatch("", "", old ?? "", own ?? "", undefined, undefined, { context: 3 })
  return hunks
    .map(
      ({ oldStart, oldLines, newStart, newLines, lines }) =>
        `@@ -${oldStart},${oldLines} +${newStart},${newLines} @@\n${lines.map((line) => `${line}\n`).join("")}`,
    )
    .join("")
}
