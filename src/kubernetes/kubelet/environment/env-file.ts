// The files that `fileKeyRef` reads: lines of NAME='value', a subset of the shell's syntax. Upstream: ParseEnv.
import { refusal, success, type Result } from "../../../core/base/result.ts"

/** The first value of a key, or undefined if the file does not set it. Lines after that value are not checked. */
export function valueInEnvFile(text: string, key: string): Result<string | undefined> {
  const lines = text.split(/\r?\n/)
  const invalid = (index: number, why: string, where = "at"): Result<never> =>
    refusal(`invalid environment variable format ${where} line ${index + 1}: ${why}`)
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index]?.trimStart() ?? ""
    if (line === "" || line.startsWith("#")) continue
    const equals = line.indexOf("=")
    if (equals < 0) return invalid(index, "missing '='")
    const [name, rest] = [line.slice(0, equals), line.slice(equals + 1)]
    if (name === "") return invalid(index, "empty variable name")
    if (name !== name.trimEnd()) return invalid(index, "whitespace before '=' is not allowed")
    if (/^[ \t]/.test(rest)) {
      if (!isBlankOrComment(rest)) return invalid(index, "unexpected content after whitespace following '='")
      if (name === key) return success("")
      continue
    }
    if (!rest.startsWith("'")) return invalid(index, "value must be enclosed in single quotes")
    const first = index
    const parts = [rest.slice(1)]
    while (!parts.at(-1)?.includes("'")) {
      if (++index >= lines.length) return invalid(first, "unclosed single quote", "starting at")
      parts.push(lines[index] ?? "")
    }
    const quoted = parts.join("\n")
    const end = quoted.indexOf("'")
    if (!isBlankOrComment(quoted.slice(end + 1))) return invalid(index, "unexpected content after closing quote")
    if (name === key) return success(quoted.slice(0, end))
  }
  return success(undefined)
}

const isBlankOrComment = (text: string): boolean => /^([ \t]+(#.*)?)?$/.test(text)
