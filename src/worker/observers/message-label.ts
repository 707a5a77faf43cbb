import { requestInfo } from "../../core/api/path.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import { textAt } from "../../core/base/json-path.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import type { Frame } from "../../machine/net/sockets.ts"

/** A message in the API's terms: "POST pods", "PATCH pods/status web-1", "watch: ADDED Pod web-1", "201". */
export function labelOf(frame: Frame): string {
  if (frame.type === "chunk") return watchLabel(frame.items as readonly Json[])
  if (frame.type === "response") {
    const { status, body } = frame.payload as { readonly status?: Json; readonly body?: Json }
    if (typeof status !== "number") return ""
    return status >= 400 && isObject(body) ? `${status} ${textAt(body, "reason")}` : String(status)
  }
  if (frame.type !== "request") return ""
  const { method, path = "", type = "" } = frame.payload as Partial<HttpRequest> & { readonly type?: string }
  if (method === undefined) return type
  const { resource, subresource, name } = requestInfo(method, path)
  if (resource === "") return `${method} ${path.split("?")[0]}`
  return `${method} ${resource}${subresource && `/${subresource}`} ${name}`.trim()
}

function watchLabel([first, ...more]: readonly Json[]): string {
  if (!isObject(first) || !isObject(first["object"])) return ""
  const words = [textAt(first, "type"), textAt(first, "object", "kind"), textAt(first, "object", "metadata", "name")]
  return `watch: ${words.join(" ").trim()}${more.length > 0 ? ` +${more.length}` : ""}`
}
