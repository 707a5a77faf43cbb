import { quoted } from "../../../machine/shell/index.ts"
import { lastingCause } from "../../diagnosis/root-causes.ts"
import { callWith } from "../command-line.ts"
import { find, isSame, keyOf, named, namespaceOfCall, objectsCreatedBy, refTo } from "../objects.ts"
import { advice, insert, type Rule } from "../situation.ts"

const narrowingFlags = ["context", "kubeconfig", "as", "dry-run"]

export const alreadyExists: Rule = (situation) => {
  const { output, calls, line, registry, cluster } = situation
  const [, typeName = "", name = ""] = /([\w.]+) "([^"]+)" already exists/.exec(output) ?? []
  const call = callWith(calls, name) ?? calls[0]
  const ref = call && refTo(registry, typeName, name, namespaceOfCall(situation, call))
  if (!ref) return undefined
  if (call.flags.has("filename"))
    return advice(
      `${named(ref)} already exists. \`kubectl apply\` updates an object, where \`create\` refuses.`,
      insert(situation, line.replace(/\bcreate\b/, "apply")),
    )
  if (find(cluster, ref)?.metadata.deletionTimestamp !== undefined)
    return advice(
      `${named(ref)} is still being deleted. Its name is free once it is gone.`,
      lastingCause(cluster.blockersOf(keyOf(ref))) ? { type: "why", key: keyOf(ref) } : { type: "speed-up" },
    )
  if (ref.type.kind === "Namespace") return advice(`${named(ref)} already exists, so you can use it as it is.`)
  // Never suggest deleting what a lesson has set up.
  const creations = situation.entered.filter((each) =>
    objectsCreatedBy(each.line, each.stdin, registry).some((made) => isSame(made, ref)),
  )
  const isOwn = creations.some((each) => each.line !== line)
  if (situation.lesson && !isOwn) return advice(`${named(ref)} already exists, so this command changed nothing.`)
  const namespace = call.flags.has("namespace") ? ` -n ${ref.namespace}` : ""
  // The deletion would not share these flags, and the line's other commands would run a second time.
  const canRepeat = situation.commands.length === 1 && !narrowingFlags.some((flag) => call.flags.has(flag))
  return advice(
    `${named(ref)} already exists, and was not changed. If it is not what you want, delete it and create it again.`,
    canRepeat && insert(situation, `kubectl delete ${ref.type.singular} ${quoted([name])}${namespace} && ${line}`),
  )
}
