import { assert } from "../../core/base/assert.ts"

type Loader = () => Uint8Array

const host: { load?: Loader } = {}

/**
 * Sets how the engine reads `quickjs.wasm`, which it loads when the first operator or Node.js program starts. Loading is synchronous, so
 * that no simulated time passes meanwhile and a history cannot depend on it.
 */
export function provideQuickJs(load: Loader): void {
  host.load = load
}

export function loadQuickJs(): Uint8Array {
  assert(host.load, "provideQuickJs was not called")
  return host.load()
}
