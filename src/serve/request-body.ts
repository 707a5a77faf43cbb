import type { IncomingMessage } from "node:http"

/**
 * A request body: all its bytes, or the size reached when it exceeded the limit, or "no room" if all clients together
 * sent too much.
 */
export type Sent = { readonly bytes: Buffer } | { readonly bytesAtLeast: number } | "no room"

/**
 * Reads a body of at most `bytesMax`. `hold` is called with each change in the number of buffered bytes, and returns
 * whether they fit. Rejects if the client disconnects early.
 */
export async function readBody(
  request: IncomingMessage,
  bytesMax: number,
  hold: (bytes: number) => boolean,
): Promise<Sent> {
  const announced = Number(request.headers["content-length"] ?? 0)
  if (announced > bytesMax) return { bytesAtLeast: announced }
  if (announced === 0 && request.headers["transfer-encoding"] === undefined) return { bytes: Buffer.alloc(0) }
  const pieces: Buffer[] = []
  let bytes = 0
  let isOver = false
  try {
    return await new Promise((resolve, reject) => {
      request.on("data", (piece: Buffer) => {
        if (isOver) return
        bytes += piece.length
        const hasRoom = hold(piece.length)
        isOver = bytes > bytesMax || !hasRoom
        if (isOver) resolve(hasRoom ? { bytesAtLeast: bytes } : "no room")
        else pieces.push(piece)
      })
      request.on("end", () => resolve({ bytes: Buffer.concat(pieces) }))
      request.on("error", reject)
      request.on("close", () => reject(new Error("the client went away")))
    })
  } finally {
    hold(-bytes)
  }
}
