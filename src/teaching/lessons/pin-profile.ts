// Writes a cluster profile into lessons and scenarios that name none. A file without one runs on the latest profile, so
// a stored file needs this to keep the profile that it ran on.
import { positionsIn } from "../../core/api/yaml-positions.ts"
import { readDocuments } from "../../core/api/yaml.ts"
import { valueAt } from "../../core/base/json-path.ts"
import { isObject, type Json } from "../../core/base/json.ts"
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

const documentIn = (yaml: string): Json | undefined => readDocuments(yaml).documents[0]?.value

/** `owner` is the path of the mapping that has the field `cluster`. */
function withProfile(yaml: string, owner: readonly string[], profile: number): string {
  const path = [...owner, "cluster"]
  const cluster = valueAt(documentIn(yaml), path)
  if (cluster === undefined) return withFirstField(yaml, owner, `cluster: {profile: ${profile}}`)
  if (!isObject(cluster) || "profile" in cluster) return yaml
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
