import { nameOf } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { isNear } from "../../../core/base/spelling.ts"
import { kindOf, namespaceOf } from "../manifest.ts"

/** Words that say what kind of thing a name is for, and not which one. */
const kindWords = /\b(svc|service|secrets?|config(map)?|cm|pvc?|claim|volume|deploy(ment)?|pod|sa)\b/g

const stemOf = (name: string): string =>
  name
    .toLowerCase()
    .replaceAll("_", "-")
    .replaceAll(kindWords, "")
    .replaceAll(/[^a-z\d]/g, "")

/** A weaker likeness: apart from words such as "service", one name is part of the other. */
export const isRelated = (a: string, b: string): boolean =>
  stemOf(a) !== "" &&
  stemOf(b) !== "" &&
  (stemOf(a).includes(stemOf(b)) || stemOf(b).includes(stemOf(a)) || isNear(stemOf(a), stemOf(b)))

/** A sentence about the unused object of the text that a name may have been meant for, with a space before it, or "". */
export function alternativeAmong(unused: readonly JsonObject[], name: string): string {
  const namesake = unused.find((object) => nameOf(object) === name)
  if (namesake) return ` The text has it only in namespace ${namespaceOf(namesake)}.`
  const other =
    unused.find((object) => isRelated(name, nameOf(object))) ?? (unused.length === 1 ? unused[0] : undefined)
  return other ? ` The text has ${kindOf(other)} ${nameOf(other)}, which nothing uses.` : ""
}
