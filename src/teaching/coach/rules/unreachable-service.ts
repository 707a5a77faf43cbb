import { listAt, numberAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import { namespaceOfCall, objectsNamed } from "../objects.ts"
import { advice, listed, type Rule } from "../situation.ts"

/** A request to a Service failed, because it went to another port or the Service has no ready endpoint. */
export const unreachableService: Rule = (situation) => {
  const { output, commands, calls } = situation
  if (!/Failed to connect|can't connect|timed out|exit code (7|28)$/m.test(output)) return undefined
  const words = commands.flat()
  const client = words.findIndex((word) => word === "curl" || word === "wget")
  for (const word of client < 0 ? [] : words.slice(client + 1)) {
    const [, name = "", namespace = calls[0] ? namespaceOfCall(situation, calls[0]) : "default", port = "80"] =
      /^(?:http:\/\/)?([a-z][\w-]*)(?:\.([\w-]+)[\w.]*)?(?::(\d+))?(?:\/|$)/.exec(word) ?? []
    const service = objectsNamed(situation, "services", namespace).find(({ metadata }) => metadata.name === name)
    if (!service || /^(None|)$/.test(textAt(service, "spec", "clusterIP"))) continue
    const ports = listAt(service, "spec", "ports").map((each) => String(numberAt(each, "port")))
    if (!ports.includes(port)) return advice(`Service \`${name}\` has no port ${port}, only ${listed(ports)}.`)
    const hasReady = objectsNamed(situation, "endpointslices", namespace)
      .filter(({ metadata }) => metadata.labels?.["kubernetes.io/service-name"] === name)
      .flatMap((slice) => listAt(slice, "endpoints"))
      .some((endpoint) => valueAt(endpoint, ["conditions", "ready"]) !== false)
    if (!hasReady)
      return advice(`Service \`${name}\` has no ready endpoint to send the request to.`, {
        type: "why",
        key: `services/${namespace}/${name}`,
      })
  }
  return undefined
}
