import { fileTextOfUpload } from "../../../core/base/decode-text.ts"

const timeoutMillis = 20_000
/** The size limit of a recorded input. */
const bytesMax = 10_000_000

export type Downloaded = { readonly text: string } | { readonly problem: string }

let hostDownload: ((url: string) => Promise<Downloaded>) | undefined

/** Sends all downloads through an embed's host page, which decides what may be fetched. */
export function downloadWith(download: (url: string) => Promise<Downloaded>): void {
  hostDownload = download
}

/** Undefined outside an embed. */
export const downloadFromHost = (url: string): Promise<Downloaded> | undefined => hostDownload?.(url)

/** The file at a URL, or why the browser could not get it. No cookies or referrer are sent. */
export async function download(
  url: string,
): Promise<
  { readonly text: string } | { readonly problem: "status" | "tooLarge" | "blocked"; readonly status?: number }
> {
  try {
    const options = {
      credentials: "omit",
      referrerPolicy: "no-referrer",
      signal: AbortSignal.timeout(timeoutMillis),
    } as const
    const response = await fetch(url, options)
    if (!response.ok) return { problem: "status", status: response.status }
    const parts: Uint8Array<ArrayBuffer>[] = []
    let size = 0
    const reader = response.body?.getReader()
    for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
      parts.push(part.value)
      size += part.value.length
      if (size <= bytesMax) continue
      await reader?.cancel()
      return { problem: "tooLarge" }
    }
    const bytes = new Uint8Array(await new Blob(parts).arrayBuffer())
    return { text: fileTextOfUpload(bytes) }
  } catch {
    return { problem: "blocked" }
  }
}

/** An archive is not text, and the index of a chart repository is of no use without its archives. */
export const canBePasted = (url: string): boolean => !/(\.(zip|tgz|tar|gz)|\/index\.yaml)([?#]|$)/.test(url)
