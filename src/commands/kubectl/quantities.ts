import { parseQuantity } from "../../core/base/quantity.ts"
import { commandError } from "../../machine/command-kit/errors.ts"

/**
 * Parses a list such as `cpu=1,memory=64Mi`, keeping each quantity as written. `why` builds the error message for a
 * malformed pair.
 */
export function quantitiesOf(text: string, why: (wrong: string) => string): Readonly<Record<string, string>> {
  const found: Record<string, string> = {}
  for (const pair of text === "" ? [] : text.split(",")) {
    const [name = "", amount = "", ...more] = pair.split("=")
    if (!pair.includes("=") || more.length > 0) throw commandError(why(pair))
    if (!parseQuantity(amount))
      throw commandError("quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'")
    found[name] = amount
  }
  return found
}
