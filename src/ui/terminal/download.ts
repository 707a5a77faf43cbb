const timeoutMillis = 20_000
/** The size limit of a recorded input. */
const charactersMax = 1_000_000

/** The text at a URL, or why the browser could not get it. No cookies or referrer are sent. */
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
    let text = ""
    const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader()
    for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
      text += part.value
      if (text.length <= charactersMax) continue
      await reader?.cancel()
      return { problem: "tooLarge" }
    }
    return { text }
  } catch {
    return { problem: "blocked" }
  }
}
