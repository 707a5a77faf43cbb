import { interpreterUnavailable } from "../../protocol/interpreter.ts"

/** Set by `sandboxed-worker.ts` and by the script that it names. */
const sandbox = self as unknown as {
  readonly quickJsScript?: string
  readonly quickJsBase64: string
  importScripts(url: string): void
}

const timeoutMillis = 60_000
/** The first bytes of every WebAssembly module. */
const magic = [0x00, 0x61, 0x73, 0x6d]

/** Downloads the interpreter for operators. It blocks the worker, so no simulated time passes meanwhile. */
export function downloadQuickJs(): Uint8Array {
  try {
    return sandbox.quickJsScript === undefined ? request() : importAsScript(sandbox.quickJsScript)
  } catch (cause) {
    throw new Error(interpreterUnavailable, { cause })
  }
}

function request(): Uint8Array {
  const download = new XMLHttpRequest()
  download.open("GET", new URL("../../../node_modules/quickjs-wasi/quickjs.wasm", import.meta.url), false)
  download.responseType = "arraybuffer"
  download.timeout = timeoutMillis
  download.send()
  if (download.status !== 200) throw new Error(`HTTP ${download.status}`)
  const bytes = new Uint8Array(download.response as ArrayBuffer)
  // Captive portals and some static hosts answer with a web page.
  if (magic.some((byte, index) => bytes[index] !== byte)) throw new Error("the response is not WebAssembly")
  return bytes
}

/** A frame without an origin can load scripts, but cannot make requests. */
function importAsScript(url: string): Uint8Array {
  sandbox.importScripts(url)
  return Uint8Array.from(atob(sandbox.quickJsBase64), (letter) => letter.charCodeAt(0))
}
