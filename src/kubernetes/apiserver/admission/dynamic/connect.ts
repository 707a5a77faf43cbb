import type { Status } from "../../../../core/api/meta.ts"
import { first } from "../../../../core/api/path.ts"
import { instantNow, type RequestFlow } from "../../server-calls.ts"
import { attributesOf, type Exchange } from "../../exchange.ts"
import { subresourceOf } from "../../subresources.ts"
import { admit } from "../plugin.ts"
import { dynamicPlugins } from "./index.ts"

const connections = ["exec", "attach", "portforward", "proxy"]

export const isConnect = ({ info }: Exchange): boolean => connections.includes(info.subresource)

/**
 * Passes a CONNECT request, such as `kubectl exec`, to validating policies and webhooks. The admitted object is the
 * request's options.
 */
export function* admitConnect(exchange: Exchange): RequestFlow<Status | undefined> {
  const { query, subresource } = exchange.info
  const container = first(query, "container")
  const streams = ["stdin", "stdout", "stderr", "tty"].filter((name) => first(query, name) === "true")
  const options = {
    apiVersion: "v1",
    kind: subresourceOf(exchange.resource.kind, subresource)?.kind?.kind ?? "",
    metadata: { name: "" },
    ...Object.fromEntries(streams.map((name) => [name, true])),
    ...(container ? { container } : {}),
    ...(query["command"] ? { command: query["command"] } : {}),
  }
  const attributes = attributesOf(exchange, "CONNECT", options, undefined, yield* instantNow())
  return yield* admit(dynamicPlugins, "validate", attributes)
}
