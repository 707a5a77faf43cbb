// Kustomize reads resources with go-yaml 3, which differs in small ways from the go-yaml 2 of kubectl.
import { NOT_RESOLVED, boolCoreTag, defineScalarTag } from "js-yaml"
import { formatYamlError } from "../../../core/api/yaml-errors.ts"
import { kubernetesSchema } from "../../../core/api/yaml-scalars.ts"
import { readToolDocuments } from "../../../core/api/yaml.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { isFields, put } from "../../../machine/command-kit/mutable.ts"

/** Stands for an omitted value while a file is parsed. YAML cannot hold this character unescaped. */
const omitted = "\0"

const nullTag = defineScalarTag<string | null>("tag:yaml.org,2002:null", {
  implicit: true,
  implicitFirstChars: ["", "~", "n", "N"],
  resolve: (source) => (source === "" ? omitted : /^(~|null|Null|NULL)$/.test(source) ? null : NOT_RESOLVED),
  identify: () => false,
})

/** `yes` and `on` are strings here. */
const schema = kubernetesSchema.withTags([boolCoreTag, nullTag])

function editable(value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => editable(item) ?? null)
  if (!isFields(value)) return value === omitted ? undefined : value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, editable(item)]))
}

/** kubectl ends a file's last line with a newline. Kustomize does not, which shows in a block scalar. */
function dropAddedNewline(parent: unknown, lastLine: string): void {
  if (typeof parent !== "object" || parent === null) return
  const [key = "", value] = Object.entries(parent).at(-1) ?? []
  if (typeof value !== "string") dropAddedNewline(value, lastLine)
  else if (value.endsWith(`${lastLine}\n`)) put(parent as Record<string, string>, key, value.slice(0, -1))
}

/**
 * The documents of a YAML file, as copies that may be edited. A key without a value holds `undefined`: it is printed as
 * null, but a strategic merge patch removes it.
 */
export function parseYaml(text: string, file: string, use: "resources" | "settings" = "settings"): unknown[] {
  const { documents, problem } = readToolDocuments(text, schema)
  if (problem) throw commandError(`MalformedYAMLError: ${formatYamlError(problem)} in File: ${file}`)
  const duplicate = documents.find((document) => document.duplicate)?.duplicate
  if (duplicate && use === "resources")
    throw commandError(
      `yaml: unmarshal errors:\n  line ${duplicate.line}: mapping key already defined in File: ${file}`,
    )
  const values = documents.map(({ value }) => editable(value)).filter((value) => value !== undefined)
  const lastLine = text.slice(text.lastIndexOf("\n") + 1).trimStart()
  if (lastLine !== "") dropAddedNewline(values, lastLine)
  return values
}

/** A copy in which omitted values are null. */
export const withNulls = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value, (_, item: unknown) => item ?? null))
