// The test skips the text around pasted manifests. kubectl does not, so a manifest file must be valid as a whole.
import { readToolDocuments } from "../core/api/yaml.ts"
import { isObject } from "../core/base/json.ts"
import type { Finding } from "../worker/protocol/start-test.ts"
import { refused } from "../worker/session/start-test/refused-track.ts"
import { SecretFilter } from "../world/secrets/filter.ts"
import type { ManifestFile } from "./application-files.ts"

/** The first fault for which kubectl would refuse a file, or silently drop one of its objects. */
export function syntaxFaultIn({ name, text }: ManifestFile): Finding | undefined {
  if (!/\.(ya?ml|json)$/i.test(name)) return undefined
  const fault = (line: number, message: string, advice?: string): Finding =>
    refused({}, line, { message: SecretFilter.of(text).hide(message), advice, type: "syntax" })
  const { documents, problem } = readToolDocuments(text)
  if (problem) return fault(problem.line, problem.message)
  const lines = text.split("\n")
  for (const { value, line, duplicate } of documents) {
    if (!isObject(value) && !Array.isArray(value)) return fault(line, "", "This document is not an object.")
    if (duplicate && /^(apiVersion|kind):/.test(lines[duplicate.line - 1] ?? ""))
      return fault(duplicate.line, duplicate.message, "Put a line of `---` between two objects.")
  }
  return undefined
}
