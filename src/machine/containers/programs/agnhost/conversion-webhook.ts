// agnhost crd-conversion-webhook: converts between v1 of stable.example.com, with `hostPort`, and v2, with `host` and
// `port`.
import { goQuote } from "../../../../core/api/go-text.ts"
import { listAt, textAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../../core/base/result.ts"
import { http, splitTarget, type Handler } from "../servers/handler.ts"
import { conversionResponse, reviewIn } from "../webhook-server.ts"
import { handshake, listen } from "./tls-server.ts"

const [v1, v2] = ["stable.example.com/v1", "stable.example.com/v2"]

function convert(object: JsonObject, apiVersion: string): Result<JsonObject> {
  const from = textAt(object, "apiVersion")
  if (from === apiVersion) return refusal(`conversion from a version to itself should not call the webhook: ${from}`)
  const unknown = [from, apiVersion].find((version) => version !== v1 && version !== v2)
  if (unknown !== undefined) return refusal(`unexpected conversion version ${goQuote(unknown)}`)
  if (apiVersion === v1) {
    const { host, port, ...others } = object
    const hostPort = `${textAt(object, "host")}:${textAt(object, "port")}`
    return success({ ...others, apiVersion, ...(host === undefined && port === undefined ? {} : { hostPort }) })
  }
  const { hostPort, ...others } = object
  if (hostPort === undefined) return success({ ...others, apiVersion })
  const text = textAt(object, "hostPort")
  const [host = "", port, ...extra] = text.split(":")
  if (port === undefined || extra.length > 0) return refusal(`invalid hostPort value \`${text}\``)
  return success({ ...others, apiVersion, host, port })
}

export const agnhostConversion: Handler<undefined> = {
  start: listen,
  handshake,
  http(server, request) {
    const [path] = splitTarget(request.path)
    if (path === "/readyz") return server.respond(request, http(200, "ok"))
    if (path !== "/crdconvert") return server.respond(request, http(404, "404 page not found\n"))
    const review = reviewIn(request)
    if (!review) return server.respond(request, http(400, "failed to deserialize body\n"))
    const results = listAt(review, "objects").map((object) => convert(object, textAt(review, "desiredAPIVersion")))
    const failed = results.find((result) => !result.ok)
    const outcome = failed
      ? { result: { status: "Failure", message: failed.error } }
      : { result: { status: "Success" }, convertedObjects: results.flatMap((each) => (each.ok ? [each.value] : [])) }
    server.respond(request, conversionResponse(review, outcome))
  },
  terminate: (server) => server.exit(2),
}
