import { replaceWord } from "../command-line.ts"
import { missingObject, namesOf, objectsNamed } from "../objects.ts"
import { advice, insert, type Rule } from "../situation.ts"
import { nearest } from "../../../core/base/spelling.ts"

const workloads = ["deployment", "statefulset", "daemonset", "job"]
/** The end of a generated Pod name: a ReplicaSet's hash, if any, and five random characters. */
const generatedSuffix = /(-[a-z0-9]{8,10})?-[a-z0-9]{5}$/

/** The Pod's name is that of its workload, is cut short, or belonged to a Pod that has been replaced. */
export const workloadAsPod: Rule = (situation) => {
  const { line, calls, registry } = situation
  const ref = missingObject(situation)
  if (ref?.type.kind !== "Pod") return undefined
  const { name, namespace } = ref
  const pods = objectsNamed(situation, "pods", namespace).filter(({ metadata }) => !metadata.deletionTimestamp)
  const startingWith = (prefix: string): string | undefined => namesOf(pods).find((pod) => pod.startsWith(prefix))
  const insertWith = (replacement: string | undefined): ReturnType<typeof insert> =>
    replacement === undefined ? undefined : insert(situation, replaceWord(line, name, replacement))
  const type = workloads.find((each) => namesOf(objectsNamed(situation, each, namespace)).includes(name))
  if (type !== undefined) {
    const takesWorkload = calls.some(({ verb, args }) => /^(logs|exec|port-forward)$/.test(verb) && args[0] === name)
    return advice(
      `\`${name}\` is a ${registry.byName(type)?.kind}, not a Pod. The names of its Pods start with \`${name}-\`.`,
      insertWith(takesWorkload ? `${type}/${name}` : startingWith(`${name}-`)),
    )
  }
  const owner = name.replace(generatedSuffix, "")
  const siblings = namesOf(pods).filter((pod) => pod !== owner && pod.replace(generatedSuffix, "") === owner)
  const sibling = nearest(name, siblings) ?? siblings[0]
  if (owner !== name && sibling !== undefined && !pods.some(({ metadata }) => metadata.name.startsWith(name)))
    return advice(
      `No Pod has that name now. Each new Pod of \`${owner}\` gets a new name; one is \`${sibling}\`.`,
      insertWith(sibling),
    )
  const longer = startingWith(name)
  return longer === undefined
    ? undefined
    : advice(`kubectl needs a Pod's whole name, such as \`${longer}\`.`, insertWith(longer))
}
