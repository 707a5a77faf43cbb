import { Encoder } from "modern-gif"
import type { GifRequest, GifResponse } from "./gif-encoder.ts"

let encoder: Encoder | undefined

async function handle(request: GifRequest): Promise<void> {
  if (request.type === "start") encoder = new Encoder({ width: request.width, height: request.height, looped: true })
  else if (request.type === "frame") await encoder?.encode({ data: request.pixels, delay: request.millis })
  else if (encoder) respond({ gif: await encoder.flush("blob") })
}

const respond = (response: GifResponse): void => postMessage(response)

addEventListener("message", ({ data }: MessageEvent<GifRequest>) => {
  handle(data).catch((error: unknown) => respond({ error: String(error) }))
})
