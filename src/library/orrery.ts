// The entry point of `import "orrery"`, in Node.js and in browsers.
import interpreter from "../../node_modules/quickjs-wasi/quickjs.wasm?url&inline"
import { provideQuickJs } from "../machine/javascript/binary.ts"

export { createCluster } from "./cluster.ts"
export { OrreryError } from "./errors.ts"

// The interpreter is part of the module, so the library reads no file, sends no request and works with any bundler.
provideQuickJs(() =>
  Uint8Array.from(atob(interpreter.slice(interpreter.indexOf(",") + 1)), (byte) => byte.charCodeAt(0)),
)
