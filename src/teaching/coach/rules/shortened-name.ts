import { replaceName } from "../command-line.ts"
import { missingObject, namesOf, objectsIn } from "../objects.ts"
import { advice, insert, type Rule } from "../situation.ts"

/** A name lacks its middle or its start, as on a card of the diagram: `web…jlhcr`. */
export const shortenedName: Rule = (situation) => {
  const ref = missingObject(situation)
  const [, start = "", end] = /^(.*?)[-.…]*([a-z0-9]{5})$/.exec(ref?.name ?? "") ?? []
  if (!ref || end === undefined) return undefined
  const [whole, ...others] = namesOf(objectsIn(situation.cluster, ref.type, ref.namespace)).filter(
    (name) => name.startsWith(start) && name.endsWith(`-${end}`),
  )
  return whole === undefined || others.length > 0
    ? undefined
    : advice(
        `kubectl needs the whole name. Did you mean \`${whole}\`?`,
        insert(situation, replaceName(situation.line, ref.name, whole)),
      )
}
