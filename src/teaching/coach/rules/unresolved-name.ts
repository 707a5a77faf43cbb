import { replaceWord } from "../command-line.ts"
import { namesOf, namespaceOf, namespaceOfCall, objectsNamed } from "../objects.ts"
import { advice, insert, type Rule } from "../situation.ts"
import { nearest } from "../../../core/base/spelling.ts"

const errors = /(?:Could not resolve host: |bad address '|unable to resolve host address .)([\w.-]+)/

/** A Service's name did not resolve: it is in another namespace, misspelt or missing. */
export const unresolvedName: Rule = (situation) => {
  const { output, calls, line, inside, host } = situation
  const silenced = /exit code 6$/m.test(output) ? /curl\s.*?(?:https?:\/\/|\s)([a-z][\w.-]*)\S*\s*$/.exec(line) : null
  const address = (errors.exec(output) ?? silenced)?.[1]
  if (address === undefined || !line.includes(address)) return undefined
  const [name = "", namespace] = address.split(".")
  const services = objectsNamed(situation, "services")
  const homes = services.filter(({ metadata }) => metadata.name === name).map(namespaceOf)
  const call = calls.find(({ verb }) => verb === "exec" || verb === "run")
  // The laptop resolves names as a Pod in `default` does. A machine, a Docker container or an unknown Pod may not.
  if (!call && (inside || host !== undefined || /\b(docker|podman|ssh)\b/.test(line))) return undefined
  const own = namespace ?? (call ? namespaceOfCall(situation, call) : "default")
  const namespaces = namesOf(objectsNamed(situation, "namespaces"))
  // On the laptop, a name such as shop.example is a site's, unless its second part looks like a misspelt namespace.
  const mayBeNamespace = /^[\w-]+\.[\w-]+$/.test(address) && Boolean(call ?? nearest(own, namespaces))
  const namesService = namespaces.includes(own) || mayBeNamespace || /^[\w-]+\.[\w-]+\.svc/.test(address)
  if (homes.includes(own) || !namesService) return undefined
  const at = line.lastIndexOf(address)
  const insertWith = (meant: string): ReturnType<typeof insert> =>
    at < 0 ? undefined : insert(situation, line.slice(0, at) + replaceWord(line.slice(at), address, meant))
  if (homes.length > 0)
    return advice(
      `The namespace \`${own}\` has no Service \`${name}\`. A Service in another namespace is reached as \`${name}.NAMESPACE\`.`,
      homes.length === 1 && insertWith(`${name}.${homes[0]}`),
    )
  const meant = nearest(name, namesOf(objectsNamed(situation, "services", own)))
  if (meant)
    return advice(
      `There is no Service \`${name}\`. Did you mean \`${meant}\`?`,
      insertWith(address.replace(name, meant)),
    )
  return namespace === undefined && call
    ? advice(`There is no Service \`${name}\`. Pods and Deployments get no such DNS name without one.`)
    : undefined
}
