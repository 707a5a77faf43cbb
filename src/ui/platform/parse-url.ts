/** Undefined if the text is not a URL. Safari has had `URL.parse` only since version 18. */
export function parseUrl(text: string, base?: string): URL | undefined {
  try {
    return new URL(text, base)
  } catch {
    return undefined
  }
}
