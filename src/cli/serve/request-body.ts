import type { IncomingMessage } from "node:http"

/**
 * The result of reading a request body: all its `bytes`, or `bytesAtLeast` if it exceeded the size limit, or "no room"
 * if the memory limit shared by all clients was reached.
 */
export type RequestBody = { readonly bytes: Buffer } | { readonly bytesAtLeast: number } | "no room"

/**
 * Reads a body of at most `bytesMax`. `hold` is called with each change in the number of buffered bytes, and returns
 * whether they fit. Rejects if the client disconnects early.
 */
export async function readBody(
  request: IncomingMessage,
  bytesMax: number,
  hold: (bytes: number) => boolean,
): Promise<RequestBody> {
  const announced = Number(request.headers["content-length"] ?? 0)
  if (announced > bytesMax) return { bytesAtLeast: announced }
  if (announced === 0 && request.headers["transfer-encoding"] === undefined) return { bytes: Buffer.alloc(0) }
  const chunks: Buffer[] = []
  let bytes = 0
  let isTooLarge = false
  try {
    return await new Promise((resolve, reject) => {
      request.on("data", (chunk: Buffer) => {
        if (isTooLarge) return
        bytes += chunk.length
        const hasRoom = hold(chunk.length)
        isTooLarge = bytes > bytesMax || !hasRoom
        if (isTooLarge) resolve(hasRoom ? { bytesAtLeast: bytes } : "no room")
        else chunks.push(chunk)
      })
      request.on("end", () => resolve({ bytes: Buffer.concat(chunks) }))
      request.on("error", reject)
      request.on("close", () => reject(new Error("the client went away")))
    })
  } finally {
    hold(-bytes)
  }
}
