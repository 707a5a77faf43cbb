// Writes a cluster profile into lessons and scenarios that name none. A file without one runs on the latest profile, so
// a stored file needs this to keep the profile that it ran on.
import { positionsIn } from "../../core/api/yaml-positions.ts"
import { readDocuments } from "../../core/api/yaml.ts"
import { toYaml } from "../../core/api/yaml-writer.ts"
import { valueAt } from "../../core/base/json-path.ts"
import { equalJson, isObject, type Json } from "../../core/base/json.ts"
import type { Files } from "./contract.ts"

/** The files of a lesson, a scenario or an experiment, in which each cluster names its profile. */
export function pinFiles(files: Files, profile: number): Files {
  const pinned = (name: string, text: string): string => {
    if (/^lesson(\..+)?\.md$/.test(name)) return pinLesson(text, profile)
    // A lesson's own scenario runs in the lesson's cluster.
    return name === "scenario.yaml" && "lesson.md" in files ? text : pinScenario(text, profile)
  }
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [name, pinned(name, text)]))
}

/** Returns any other text as it is, including a scenario that is not valid YAML. */
export function pinScenario(text: string, profile: number): string {
  const file = text.includes("Scenario") ? documentIn(text) : undefined
  return valueAt(file, ["kind"]) === "Scenario" ? withProfile(text, ["spec"], profile) : text
}

/** A translation that holds only text has no `minutes`, and inherits its cluster. */
const pinLesson = (text: string, profile: number): string =>
  text.replace(/(?<=^---[ \t]*\r?\n).*?\n(?=---[ \t]*(?:\r?\n|$))/s, (head) =>
    valueAt(documentIn(head), ["minutes"]) === undefined ? head : withProfile(head, [], profile),
  )

const documentIn = (yaml: string): Json | undefined => documentsIn(yaml)[0]

const documentsIn = (yaml: string): readonly Json[] => readDocuments(yaml).documents.map(({ value }) => value)

/**
 * `owner` is the path of the mapping that has the field `cluster`. An edit of the text keeps its comments, but can go
 * wrong in unusual YAML, which is then written again from its value.
 */
function withProfile(yaml: string, owner: readonly string[], profile: number): string {
  const [first = null, ...others] = documentsIn(yaml)
  const mapping = valueAt(first, owner)
  const { cluster = {} } = isObject(mapping) ? mapping : { cluster: null }
  if (!isObject(cluster) || "profile" in cluster) return yaml
  const expected = [withValue(first, [...owner, "cluster", "profile"], profile), ...others]
  const edited = withProfileInserted(yaml, owner, profile)
  return equalJson(documentsIn(edited), expected) ? edited : expected.map(toYaml).join("---\n")
}

function withValue(parent: Json | undefined, [key, ...path]: readonly string[], value: Json): Json {
  if (key === undefined) return value
  const fields = isObject(parent) ? parent : {}
  return { ...fields, [key]: withValue(fields[key], path, value) }
}

function withProfileInserted(yaml: string, owner: readonly string[], profile: number): string {
  const path = [...owner, "cluster"]
  const cluster = valueAt(documentIn(yaml), path)
  if (!isObject(cluster)) return withFirstField(yaml, owner, `cluster: {profile: ${profile}}`)
  if (Object.keys(cluster).length > 0) return withFirstField(yaml, path, `profile: ${profile}`)
  const at = offsetOfKey(yaml, path)
  return yaml.slice(0, at) + yaml.slice(at).replace("{", `{profile: ${profile}`)
}

/** Inserts a field before the first key of a mapping. The rest of the text keeps its comments and layout. */
function withFirstField(yaml: string, path: readonly string[], field: string): string {
  const mapping = valueAt(documentIn(yaml), path)
  const [firstKey] = isObject(mapping) ? Object.keys(mapping) : []
  if (firstKey === undefined) return yaml
  const at = offsetOfKey(yaml, [...path, firstKey])
  const [before, after] = [yaml.slice(0, at), yaml.slice(at)]
  const isInBraces = /\{(?:\s|#.*\n)*$/.test(before.replaceAll(/^\s*#.*$/gm, ""))
  if (!isInBraces) return before + field + (/\r?\n *$/.exec(before)?.[0] ?? "\n") + after
  // With quoted keys, JSON stays JSON.
  return `${before}${after.startsWith('"') ? field.replaceAll(/[a-z]+/g, '"$&"') : field}, ${after}`
}

/** The offset of a key, or of its opening quote. */
function offsetOfKey(yaml: string, path: readonly string[]): number {
  const { line, column } = positionsIn(yaml)(path.join("."))
  const linesBefore = yaml.split("\n").slice(0, line - 1)
  const offset = linesBefore.reduce((sum, each) => sum + each.length + 1, column - 1)
  return /["']/.test(yaml[offset - 1] ?? "") ? offset - 1 : offset
}
