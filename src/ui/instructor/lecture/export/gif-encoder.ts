export type GifRequest =
  | { readonly type: "start"; readonly width: number; readonly height: number }
  /** `pixels` are RGBA. */
  | { readonly type: "frame"; readonly pixels: Uint8ClampedArray<ArrayBuffer>; readonly millis: number }
  | { readonly type: "finish" }

export type GifResponse = { readonly gif: Blob } | { readonly error: string }

/** Encodes a GIF in a worker, which ends, and frees the frames, when `signal` is aborted. */
export class GifEncoder {
  readonly #worker = new Worker(new URL("./gif.worker.ts", import.meta.url), { type: "module" })
  readonly #result: Promise<GifResponse>

  constructor(size: { readonly width: number; readonly height: number }, signal: AbortSignal) {
    this.#result = new Promise((resolve) => {
      this.#worker.addEventListener("message", ({ data }: MessageEvent<GifResponse>) => resolve(data))
      this.#worker.addEventListener("error", ({ message }) => resolve({ error: message || "the encoder did not load" }))
      signal.addEventListener("abort", () => {
        this.#worker.terminate()
        resolve({ error: "cancelled" })
      })
    })
    this.#send({ type: "start", ...size })
  }

  add(canvas: OffscreenCanvas, millis: number): void {
    const pixels = canvas.getContext("2d")?.getImageData(0, 0, canvas.width, canvas.height).data
    if (pixels) this.#send({ type: "frame", pixels, millis }, [pixels.buffer])
  }

  async finish(): Promise<Blob> {
    this.#send({ type: "finish" })
    const result = await this.#result
    if ("error" in result) throw new Error(result.error)
    return result.gif
  }

  #send(request: GifRequest, transfer: Transferable[] = []): void {
    this.#worker.postMessage(request, transfer)
  }
}
