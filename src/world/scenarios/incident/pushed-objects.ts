import { readDocuments } from "../../../core/api/yaml.ts"
import { text, textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import type { Culprit } from "../culprit.ts"
import type { DeclaredCulprit } from "../diagnosis.ts"

/**
 * Completes the culprits of a generated incident. A commit that is pushed once the cause has begun gets its whole
 * subject, and is followed by the objects that it changes.
 */
export function withPushedObjects(
  culprits: readonly DeclaredCulprit[],
  timeline: readonly JsonObject[],
): readonly DeclaredCulprit[] {
  const pushes = timeline.filter(
    (step) => textAt(step, "fault", "kind") === "GitPush" && textAt(step, "when").startsWith("since('cause')"),
  )
  return culprits.flatMap((culprit): readonly DeclaredCulprit[] => {
    const push = culprit.type === "commit" && pushes.find((each) => subjectOf(each).startsWith(culprit.subject))
    return push ? [{ type: "commit", subject: subjectOf(push) }, ...objectsChangedBy(push)] : [culprit]
  })
}

const subjectOf = (push: JsonObject): string => textAt(push, "fault", "with", "message").split("\n", 1).join("")

function objectsChangedBy(push: JsonObject): readonly Culprit[] {
  const files = valueAt(push, ["fault", "with", "files"])
  return Object.values(isObject(files) ? files : {})
    .flatMap((file) => readDocuments(text(file)).documents)
    .map(({ value }) => {
      const resource = resourceOf(textAt(value, "apiVersion"), textAt(value, "kind"))
      return { type: "object", key: [resource, ...placeOf(value)].join("/") }
    })
}

const placeOf = (manifest: Json): readonly string[] =>
  [textAt(manifest, "metadata", "namespace"), textAt(manifest, "metadata", "name")].filter((part) => part !== "")

const builtinGroup = /^(\w*|(\w+|rbac\.authorization|\w+\.apiserver)\.k8s\.io)$/

/** The page generates incidents without the registry of kinds, so this guesses the plural, as client-go does. */
export function resourceOf(apiVersion: string, kind: string): string {
  const group = apiVersion.replace(/\/?\w+$/, "")
  const stem = kind
    .toLowerCase()
    .replace(/(?<![aeiou])y$/, "ie")
    .replace(/s$/, kind === "Endpoints" ? "" : "se")
  return builtinGroup.test(group) ? `${stem}s` : `${stem}s.${group}`
}
