// The embedded page for a frame without an origin. It shares the build's styles and engine.
import { readFileSync } from "node:fs"
import { join } from "node:path"
import type { Plugin } from "vite"
import { policies, withPolicy } from "../../worker/protocol/content-policy.ts"
import { root } from "../repository.ts"
import { sandboxedDownloads } from "./sandboxed-downloads.ts"
import type { NewFiles, SiteFiles } from "./files.ts"
import { classic } from "./scripts.ts"

export function enginePath(site: SiteFiles): string {
  const engine = [...site.keys()].find((path) => path.startsWith("assets/engine.worker"))
  if (engine === undefined) throw new Error("the engine's worker was not built")
  return engine
}

export async function sandboxedFiles(site: SiteFiles, plugins: readonly Plugin[]): Promise<NewFiles> {
  return [
    ["assets/sandboxed.css", sandboxedStyles(site)],
    ["sandboxed-engine.js", `importScripts(new URL("${enginePath(site)}", self.siteUrl).href)\n`],
    ...sandboxedDownloads(site),
    ["sandboxed.js", await classic(join(root, "src/ui/embedded/sandboxed.tsx"), [lean, ...plugins])],
    ["sandboxed.html", html()],
  ]
}

/**
 * A frame without an origin can load a font file only from a server that sends CORS headers. So the Latin fonts are
 * inlined, and other characters are left to the system's fonts.
 */
export function sandboxedStyles(site: SiteFiles): string {
  return [...site]
    .filter(([path]) => /^assets\/(?!monaco).*\.css$/.test(path))
    .map(([, content]) => String(content))
    .join("\n")
    .replaceAll(
      /url\([^()]*\/([\w-]*-latin-wght[\w-]*\.woff2)\)/g,
      (_, font: string) => `url(data:font/woff2;base64,${site.get(`assets/${font}`)?.toString("base64")})`,
    )
    .replaceAll(/@font-face\s*\{[^}]*\.woff2\)[^}]*\}/g, "")
}

function html(): string {
  const classicTags = '<link rel="stylesheet" href="assets/sandboxed.css" /><script defer src="sandboxed.js"></script>'
  return withPolicy(readFileSync(join(root, "frame.html"), "utf8"), policies.sandboxedFrame)
    .replace('src="/browser-check.js"', 'src="browser-check.js"')
    .replace('<script type="module" src="/src/ui/embedded/frame.tsx"></script>', classicTags)
}

/** Leaves out the styles, which the sandboxed frame loads separately, and the Monaco editor, which it never uses. */
const lean: Plugin = {
  name: "lean",
  enforce: "pre",
  load(id) {
    if (id.endsWith(".css")) return { code: "", moduleType: "js" }
    if (id.endsWith("/vim/availability.ts")) return "export const isVimAvailable = () => false"
    if (id.endsWith("/vim/vim-editor.tsx")) return "export const VimEditor = undefined"
    return id.endsWith("/monaco/monaco-editor.tsx") ? "export const MonacoEditor = undefined" : undefined
  },
}
