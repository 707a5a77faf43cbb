// Bundles the site's scripts that are not part of the page.
import { join } from "node:path"
import { build, type Plugin } from "vite"
import { buildTargets } from "../browser-support/browsers.ts"
import { root } from "../repository.ts"
import { offlineManifestLine, type OfflineManifest } from "./files.ts"

/** The script that other pages load to embed clusters. */
export const embedScript = (plugins: readonly Plugin[] = []): Promise<string> =>
  classic(join(root, "src/embed/loader.ts"), plugins)

/** The part of the embed script that is loaded on demand. Its headers may not say UTF-8, so it is escaped to ASCII. */
export const embedPageScript = async (plugins: readonly Plugin[] = []): Promise<string> =>
  (await classic(join(root, "src/embed/page/main.ts"), plugins)).replaceAll(
    /[\u0080-\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  )

/**
 * Bundles a module and its imports into one classic script. Modules load only from the same origin or with CORS, which
 * many servers do not allow.
 */
export const classic = async (entry: string, plugins: readonly Plugin[] = []): Promise<string> =>
  (await classicWithStyle(entry, plugins)).script

export interface StyledScript {
  readonly script: string
  /** The style sheets that its modules import. */
  readonly style: string
}

export async function classicWithStyle(entry: string, plugins: readonly Plugin[]): Promise<StyledScript> {
  const built = await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: "error",
    plugins: [...plugins],
    build: {
      write: false,
      target: buildTargets,
      modulePreload: false,
      cssCodeSplit: false,
      rolldownOptions: {
        input: entry,
        experimental: { lazyBarrel: true },
        transform: { define: { "import.meta": "{}" } },
        output: { format: "iife", name: "orrery" },
      },
    },
  })
  const [result] = [built].flat()
  const [script, ...assets] = result && "output" in result ? result.output : []
  if (script?.type !== "chunk") throw new Error(`${entry} was not built`)
  const sheet = assets.find(({ fileName }) => fileName.endsWith(".css"))
  return { script: script.code, style: sheet?.type === "asset" ? String(sheet.source) : "" }
}

/** Returns a function that gives the service worker for one build. */
export async function serviceWorkerScript(
  plugins: readonly Plugin[] = [],
): Promise<(manifest: OfflineManifest) => string> {
  const script = await classic(join(root, "src/ui/platform/offline/worker.ts"), plugins)
  return (manifest) => `${offlineManifestLine(manifest)}\n${script}`
}
