import type { IncomingMessage, ServerResponse } from "node:http"
import { promisify } from "node:util"
import { constants, gzip } from "node:zlib"
import { parseQuery, wantsPretty } from "../../core/api/path.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import type { HttpResponse } from "../../machine/net/http.ts"
import { documentHeaders, documentInProtobuf, wantsDocument } from "./protobuf/openapi.ts"
import { jsonText, prettyText } from "./json-encoding.ts"

/** Responses larger than this are compressed with gzip at the fastest level, as a real server does. */
const compressedFrom = 128 * 1024

const compress = promisify(gzip)

/** Sends a complete response, and returns the size of its body in bytes. */
export async function sendResponse(
  request: IncomingMessage,
  response: ServerResponse,
  { status, headers, body }: HttpResponse,
): Promise<number> {
  const document = status === 200 && isObject(body) && wantsDocument(request.headers.accept)
  const written = document ? documentInProtobuf(body) : textOf(request, body)
  const shouldCompress =
    written.length > compressedFrom && /\bgzip\b/.test(String(request.headers["accept-encoding"] ?? ""))
  const bytes = shouldCompress ? await compress(written, { level: constants.Z_BEST_SPEED }) : Buffer.from(written)
  if (response.destroyed) return 0
  response.writeHead(status, {
    ...wireHeaders(headers),
    ...(document ? documentHeaders : {}),
    ...(shouldCompress ? { "content-encoding": "gzip", vary: "Accept-Encoding" } : {}),
    "content-length": bytes.length,
  })
  response.end(bytes)
  return bytes.length
}

/**
 * The text of a response body. The version and the list of paths are pretty-printed for every client, as by upstream's
 * WriteRawJSON.
 */
function textOf(request: IncomingMessage, body: Json): string {
  if (typeof body === "string") return body
  if (isObject(body) && ("gitVersion" in body || Array.isArray(body["paths"]))) return prettyText(body)
  const query = parseQuery(request.url?.split("?")[1] ?? "")
  return `${wantsPretty(query, request.headers["user-agent"]) ? prettyText(body) : jsonText(body)}\n`
}

/**
 * Encodes header values as UTF-8, as Go does, and replaces control characters with spaces. A warning may quote any
 * field name, and Node rejects characters above one byte and some control characters.
 */
export const wireHeaders = (headers: HttpResponse["headers"]): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [
      name,
      Buffer.from(value.replaceAll(/\p{Cc}/gu, " "), "utf8").toString("latin1"),
    ]),
  )
