import { givenIn } from "../lesson.ts"
import { advice, insert, type CommandRule } from "../situation.ts"

/** kubectl's proxy, the API server, or `--raw`; then the API group and the resource. */
const apiPath =
  /(?:(?:localhost|127\.0\.0\.1):8001|:6443|--raw[= ]['"]?)\/(?:api|apis\/([\w.-]+))\/v\w+\/(?:namespaces\/[\w-]+\/)?([a-z]+)(?![\w.$-])/

/** A URL of the API names a resource as kubectl would accept it, and not by its plural. */
export const singularPath: CommandRule = (situation) => {
  const { line, registry, commands, calls } = situation
  const isRequest = calls.length > 0 || commands.some(([program]) => program === "curl" || program === "wget")
  const [path, group = "", typed = ""] = apiPath.exec(line) ?? []
  const type = path === undefined ? undefined : registry.byName(typed)
  if (!isRequest || !path || !type || type.group !== group || type.plural === typed) return undefined
  if (givenIn(situation).length > 0) return undefined
  return advice(
    `A path of the API names a resource by its plural: \`${type.plural}\`, not \`${typed}\`.`,
    insert(
      situation,
      line.replace(path, () => path.slice(0, -typed.length) + type.plural),
    ),
  )
}
