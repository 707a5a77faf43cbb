// Sets a container's variable in the text of a manifest, as `kubectl set env` does in the cluster.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { splitDocuments } from "../../../core/base/yaml-split.ts"
import { editYaml, readYaml, type Edit } from "./yaml-edit.ts"

export interface NamedContainer {
  readonly kind: string
  readonly name: string
  readonly namespace: string
  readonly container: string
}

function editsOf(
  document: string,
  { kind, name, namespace, container }: NamedContainer,
  variable: string,
  value: string | undefined,
): readonly Edit[] {
  const object = readYaml(document)
  const isMeant = textAt(object, "kind") === kind && textAt(object, "metadata", "name") === name
  if (!isMeant || (textAt(object, "metadata", "namespace") || namespace) !== namespace) return []
  const podSpec = [...(kind === "CronJob" ? ["spec", "jobTemplate"] : []), "spec", "template", "spec"]
  return ["containers", "initContainers"].flatMap((list): readonly Edit[] => {
    const containers = listAt(object, ...podSpec, list)
    const index = containers.findIndex((each) => each["name"] === container)
    const variables = listAt(containers[index], "env")
    const position = variables.findIndex((each) => each["name"] === variable)
    if (index < 0 || (position < 0 && value === undefined)) return []
    const path = [...podSpec, list, index, "env", position < 0 ? variables.length : position]
    return [[path, value === undefined ? undefined : { name: variable, value }]]
  })
}

/** Without a `value`, the variable is removed. A text that lacks the container stays as it is, as do its other lines. */
export function withVariable(
  text: string,
  target: NamedContainer,
  variable: string,
  value: string | undefined,
): string {
  let changed = text
  for (const { text: document } of splitDocuments(text).filter((each) => each.text.includes(target.name))) {
    const edits = editsOf(document, target, variable, value)
    if (edits.length === 0) continue
    const edited = editYaml(document, edits).trim()
    changed = changed.replace(document.trim(), () => edited)
  }
  return changed
}
