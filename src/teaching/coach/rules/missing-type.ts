import { callWith, replaceWord } from "../command-line.ts"
import { namesOf, namespaceOfCall, objectsNamed } from "../objects.ts"
import { advice, insert, type Rule } from "../situation.ts"
import { unknownType } from "./misspelt-type.ts"

const usualTypes = "deployment statefulset daemonset cronjob job pod node service configmap secret namespace".split(" ")

/** An object's name stands where kubectl expects its type. */
export const missingType: Rule = (situation) => {
  const { output, calls, line, registry } = situation
  const name = unknownType(output)
  const call = name === undefined ? undefined : callWith(calls, name)
  if (name === undefined || call?.args[0] !== name) return undefined
  const namespace = namespaceOfCall(situation, call)
  const type = usualTypes.find((each) => namesOf(objectsNamed(situation, each, namespace)).includes(name))
  if (type === undefined) return undefined
  const isSwapped = registry.byName(call.args[1] ?? "") !== undefined
  const corrected = isSwapped
    ? line.replace(`${name} ${call.args[1]}`, `${call.args[1]} ${name}`)
    : replaceWord(line, name, `${type} ${name}`)
  return advice(
    `\`${name}\` is the name of a ${registry.byName(type)?.kind}. kubectl needs the type before the name.`,
    insert(situation, corrected),
  )
}
