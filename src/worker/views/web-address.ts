import { listAt, numberAt, text, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { WebAddress } from "../protocol/browser.ts"

const externalAddress = (object: JsonObject): string =>
  textAt(listAt(object, "status", "loadBalancer", "ingress")[0], "ip")

/** The usual ports of DNS, etcd, MySQL, PostgreSQL, RabbitMQ, Redis, memcached and MongoDB. */
const otherProtocolPorts = [53, 2379, 3306, 5432, 5672, 6379, 11_211, 27_017]

/** A Service's first web port, by the way that reaches farthest out: load balancer, node port, cluster IP. */
function addressOfService(service: JsonObject): WebAddress | undefined {
  const first = listAt(service, "spec", "ports").find(
    (each) => textAt(each, "protocol") === "TCP" && !otherProtocolPorts.includes(numberAt(each, "port")),
  )
  const [port, nodePort] = [numberAt(first, "port"), numberAt(first, "nodePort")]
  const scheme = port === 443 || textAt(first, "name") === "https" ? "https" : "http"
  const clusterIp = textAt(service, "spec", "clusterIP")
  if (!first) return undefined
  if (externalAddress(service) !== "") return { scheme, host: externalAddress(service), port, path: "/" }
  if (nodePort > 0) return { scheme, port: nodePort, path: "/" }
  return /^[\d.]+$/.test(clusterIp) ? { scheme, host: clusterIp, port, path: "/" } : undefined
}

/** An Ingress's first rule. A path that is a regular expression is cut before its first special character. */
function addressOfIngress(ingress: JsonObject): WebAddress {
  const [rule] = listAt(ingress, "spec", "rules")
  const name = textAt(rule, "host")
  const hasTls = listAt(ingress, "spec", "tls").some((each) => listAt(each, "hosts").map(text).includes(name))
  const host = name.replace("*", "www") || externalAddress(ingress)
  const path = /^\/[\w./-]*/.exec(textAt(listAt(rule, "http", "paths")[0], "path"))?.[0] ?? "/"
  return { scheme: hasTls ? "https" : "http", ...(host === "" ? {} : { host }), path }
}

/** Where the Browser pane opens an object of a built-in kind, if it can. */
export const webAddressOf = (object: JsonObject): WebAddress | undefined =>
  object["kind"] === "Service"
    ? addressOfService(object)
    : object["kind"] === "Ingress"
      ? addressOfIngress(object)
      : undefined
