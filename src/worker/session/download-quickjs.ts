import { download } from "./download.ts"

/** The first bytes of every WebAssembly module. */
const magic = [0x00, 0x61, 0x73, 0x6d]

const url = (): URL => new URL("../../../node_modules/quickjs-wasi/quickjs.wasm", import.meta.url)

/** Downloads the interpreter for operators and Node.js programs. */
export const downloadQuickJs = (): Uint8Array => download("interpreter", url, magic)
