// An embed's frame has no network access. It asks the element, which fetches under the host page's own policy.

/** Limits for lessons and scenarios that the page opens from a URL, a folder or a zip. */
export const contentLimits = { files: 1_000, fileBytes: 2_000_000, totalBytes: 20_000_000 } as const

/** Sent with a `MessagePort` for the {@link Download}. */
export interface FileRequest {
  readonly type: "file"
  readonly url: string
}

/** A file's bytes, or why they could not be fetched. */
export type Download = { readonly bytes: Uint8Array } | { readonly error: string }

/** Fetches `url` if it lies in the directory of `source`. Stops reading at the size limit. Never rejects. */
export async function downloadBeside(source: string, url: string): Promise<Download> {
  try {
    const { href, pathname } = new URL(url)
    const isInside = url === source || (href.startsWith(new URL(".", source).href) && !/\.\.%/.test(pathname))
    if (!isInside) return { error: "outside the folder" }
    const response = await fetch(href, { cache: "no-cache", signal: AbortSignal.timeout(60_000) })
    if (!response.ok) return { error: `HTTP ${response.status}` }
    const reader = response.body?.getReader()
    const chunks: BlobPart[] = []
    let size = 0
    for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
      size += chunk.value.length
      if (size > contentLimits.totalBytes) {
        await reader?.cancel()
        return { error: `larger than ${contentLimits.totalBytes / 1e6} MB` }
      }
      chunks.push(chunk.value)
    }
    return { bytes: new Uint8Array(await new Blob(chunks).arrayBuffer()) }
  } catch (error) {
    return { error: String(error) }
  }
}
