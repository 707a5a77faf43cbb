// The installed CLI uses this module too, so it must not import Vite.
import type { SiteFiles } from "./files.ts"

const assetsByScript = {
  "sandboxed-quickjs.js": /^assets\/quickjs.*\.wasm$/,
  "sandboxed-schemas.js": /^assets\/openapi-schemas.*\.json$/,
}

/** The files that the engine downloads, as scripts, which are all that a frame without an origin can load. */
export function sandboxedDownloads(site: SiteFiles): SiteFiles {
  return new Map(
    Object.entries(assetsByScript).map(([script, pattern]) => {
      const [, content] = [...site].find(([path]) => pattern.test(path)) ?? []
      if (content === undefined) throw new Error(`the content of ${script} was not built`)
      return [script, Buffer.from(`self.downloadedBase64 = "${content.toString("base64")}"\n`)]
    }),
  )
}
