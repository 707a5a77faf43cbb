import { listAt, textAt } from "../../../core/base/json-path.ts"
import { find, named, namespaceOfCall, refTo } from "../objects.ts"
import { advice, insert, listed, type Rule } from "../situation.ts"

/** `kubectl set image` names a container that the workload does not have. */
export const wrongContainer: Rule = (situation) => {
  const { output, calls, line, registry, cluster } = situation
  const typed = /unable to find container named "([^"]+)"/.exec(output)?.[1]
  const [type = "", name = ""] = calls[0]?.args.flatMap((arg) => arg.split("/")) ?? []
  const ref = typed && refTo(registry, type, name, namespaceOfCall(situation, calls[0]))
  if (!ref) return undefined
  const spec = ref.type.kind === "Pod" ? ["spec"] : ["spec", "template", "spec"]
  const names = listAt(find(cluster, ref), ...spec, "containers").map((each) => textAt(each, "name"))
  if (names.length === 0) return undefined
  return advice(
    `The name before \`=\` is the container's. ${named(ref)} has ${listed(names)}.`,
    names.length === 1 && insert(situation, line.replace(` ${typed}=`, ` ${names[0]}=`)),
  )
}
