// Downloads rarely used parts of the engine. A download blocks the worker, so no simulated time passes meanwhile.
import { downloadErrors, type DataDownload, type Download } from "../protocol/downloads.ts"
import { DownloadError } from "../../core/base/download-error.ts"

/** Set by `sandboxed-worker.ts` and by the scripts that it names. */
const sandbox = self as unknown as {
  readonly downloadScripts?: Readonly<Record<DataDownload, string>>
  readonly downloadedBase64: string
  importScripts(url: string): void
}

const timeoutMillis = 60_000

let reportBlocked = (_isBlocked: boolean): void => undefined

/** Calls the listener before and after each download. */
export function onBlocked(listener: (isBlocked: boolean) => void): void {
  reportBlocked = listener
}

/** Downloads a file that starts with the bytes `magic`. Its URL is a function, because a sandboxed worker has no base URL. */
export function download(name: DataDownload, url: () => URL, magic: readonly number[]): Uint8Array {
  return blockingDownload(name, () => {
    const bytes = sandbox.downloadScripts ? importAsScript(sandbox.downloadScripts[name]) : request(url())
    // Captive portals and some static hosts answer with a web page.
    if (magic.some((byte, index) => bytes[index] !== byte)) throw new Error("the response is another file")
    return bytes
  })
}

/** Tells the page that the worker is blocked while `load` runs, and turns a failure into one of `downloadErrors`. */
export function blockingDownload<T>(name: Download, load: () => T): T {
  reportBlocked(true)
  try {
    return load()
  } catch (cause) {
    throw new DownloadError(downloadErrors[name], { cause })
  } finally {
    reportBlocked(false)
  }
}

function request(url: URL): Uint8Array {
  const xhr = new XMLHttpRequest()
  xhr.open("GET", url, false)
  xhr.responseType = "arraybuffer"
  xhr.timeout = timeoutMillis
  xhr.send()
  if (xhr.status !== 200) throw new Error(`HTTP ${xhr.status}`)
  return new Uint8Array(xhr.response as ArrayBuffer)
}

/** A frame without an origin can load scripts, but cannot make requests. */
function importAsScript(url: string): Uint8Array {
  sandbox.importScripts(url)
  return Uint8Array.from(atob(sandbox.downloadedBase64), (letter) => letter.charCodeAt(0))
}
