// Tells apart the errors that reach the page. Browsers give most of them no type of their own, only a message.
import { errorText } from "./error-text.ts"

/** What Chromium, Firefox, Safari and Vite say when a module, a style sheet or a `fetch` gets no usable response. */
const downloadMessages = [
  /^Failed to fetch($| dynamically imported module)/,
  /^(error loading dynamically imported module|NetworkError when attempting to fetch resource)/,
  /^(Importing a module script failed|Load failed$|'.*' is not a valid JavaScript MIME type)/,
  /^Unable to preload CSS for /,
]

/** Only these errors may be blamed on the connection. A module that throws while it loads is not one of them. */
export const isDownloadFailure = (error: unknown): boolean =>
  downloadMessages.some((message) => message.test(errorText(error)))

/** Safari replaces the address of an extension's script with `webkit-masked-url:`. */
const extensionUrl = /\b(?:(?:chrome|moz|safari(?:-web)?)-extension|webkit-masked-url):\/\//
/** Monaco calls its cancelled requests "Canceled". */
const cancellations: ReadonlySet<unknown> = new Set(["AbortError", "Canceled"])

/** Whether an uncaught error means nothing for the user. `file` is the script that threw it, if that is known. */
export function isHarmless(error: unknown, file = ""): boolean {
  // The browser passes no error for a ResizeObserver loop, for another site's script, or for a worker, whose owner
  // reports the failure itself.
  if (error === undefined || error === null) return true
  const { name, stack = "" } = Object(error) as Partial<Error>
  return (
    cancellations.has(name) ||
    errorText(error).startsWith("ResizeObserver loop") ||
    extensionUrl.test(`${file} ${stack}`)
  )
}
