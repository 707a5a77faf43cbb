import { fileURLToPath } from "node:url"

/** Gives the Node processes that this one starts a common cache, so that only the first strips the engine's types. */
export function shareCompileCache(): void {
  process.env["NODE_COMPILE_CACHE"] ??= fileURLToPath(new URL("../../node_modules/.cache/node", import.meta.url))
}
