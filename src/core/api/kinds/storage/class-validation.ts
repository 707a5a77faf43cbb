import { invalid, requiredFormat, tooLong, type FieldError } from "../../field-error.ts"
import { byteLength } from "../../go-text.ts"
import { isQualifiedName } from "../../names.ts"

/** Validates the name of a provisioner or CSI driver. */
export const provisionerErrors = (name: string | undefined, at: string): FieldError[] =>
  requiredFormat(at, name?.toLowerCase(), isQualifiedName)

const parametersMax = 512
const parameterBytesMax = 256 * 1024

/** Checks the number, total size and keys of the parameters of a class. */
export function parameterErrors(parameters: Readonly<Record<string, string>>): FieldError[] {
  const entries = Object.entries(parameters)
  if (entries.length > parametersMax) return [tooLong("parameters", parametersMax)]
  const bytes = entries.reduce((sum, [key, value]) => sum + byteLength(key) + byteLength(value), 0)
  return [
    ...("" in parameters ? [invalid("parameters", "", "field can not be empty.")] : []),
    ...(bytes > parameterBytesMax ? [tooLong("parameters", parameterBytesMax)] : []),
  ]
}
