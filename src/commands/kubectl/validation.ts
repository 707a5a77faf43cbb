import { goQuote } from "../../core/api/go-text.ts"
import type { Call } from "./command.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flag } from "../../machine/command-kit/flags.ts"

export const validateFlag: Flag = { name: "validate", type: "text", noOptDefault: "strict" }

/** The `fieldValidation` parameter for `--validate`, which sets how the server treats unknown fields. */
export function fieldValidation({ flags }: Call): string {
  const value = flags.text("validate", "strict")
  if (["strict", "true"].includes(value)) return "Strict"
  if (value === "warn") return "Warn"
  if (["ignore", "false"].includes(value)) return "Ignore"
  throw commandError(
    `invalid - validate option ${goQuote(value)}; must be one of: strict (or true), warn, ignore (or false)`,
  )
}
