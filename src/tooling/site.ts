// A Vite plugin, used by `vite.config.ts`, that builds the rest of the site: the embed script with its types, the
// library, the embedded page as classic scripts for sandboxed frames, the manual, and the service worker with its list
// of files.
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs"
import { dirname, extname, join, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { build, type Plugin } from "vite"
import { bundleScripts, declarationsIn, libraryChunks, libraryEntry, shrunk } from "./bundle-scripts.ts"
import { recordPackages } from "./licenses/bundled-packages.ts"
import { noticesFor } from "./licenses/notices.ts"
import { noticesPage } from "./licenses/render.ts"
import { manualFiles } from "./manual/files.ts"
import { sandboxedDownloads } from "./sandboxed-downloads.ts"
import {
  offlineManifestLine,
  offlineManifestOf,
  readSite,
  withOpeningIndex,
  type OfflineManifest,
  type SiteFiles,
} from "./site-files.ts"
import type * as SiteArchive from "./site-archive.ts"
import type * as SiteBootCache from "./site-boot-cache.ts"
import type * as LessonArchive from "./archive/lessons.ts"
import type { Openings } from "./site-openings.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))
const serviceWorkerEntry = join(root, "src/ui/platform/offline/worker.ts")
const textTypes: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".css": "text/css",
  ".js": "text/javascript",
}
const read = (path: string): string => readFileSync(join(root, path), "utf8")

/**
 * `packages` holds the npm packages bundled into the page and its workers, for the licences page. Those in the scripts
 * built here are added to it.
 */
export function site(packages: Set<string>): Plugin {
  let folder = ""
  return {
    name: "site",
    configResolved: ({ root: from, build: { outDir } }) => void (folder = resolve(from, outDir)),
    async writeBundle() {
      const write = (name: string, text: string): void => writeFileSync(join(folder, name), text)
      const plugins = [recordPackages(packages)]
      write("embed.js", await embedScript(plugins))
      write("embed-page.js", await embedPageScript(plugins))
      write("embed.d.ts", read("src/worker/protocol/embed.ts"))
      write("scorm.js", await classic(join(root, "src/embed/scorm.ts"), plugins))
      for (const name of ["boot", "openings", "library", "course/archive", "scenario-archive", "editions"])
        mkdirSync(join(folder, name), { recursive: true })
      const prepared = await bootSnapshots()
      write("index.html", withOpeningIndex(readFileSync(join(folder, "index.html"), "utf8"), prepared.index))
      for (const [path, content] of [...(await builtinCourse()), ...prepared.files, ...(await scenarioArchive())])
        write(path, String(content))
      for (const [path, content] of await manualFiles((entry) => classic(entry, plugins))) {
        mkdirSync(dirname(join(folder, path)), { recursive: true })
        writeFileSync(join(folder, path), content)
      }
      for (const chunk of libraryChunks(await bundleScripts([libraryEntry], packages)))
        write(`library/${chunk.fileName}`, shrunk(chunk))
      write("library/orrery.d.ts", declarationsIn("src/library/contract.ts"))
      await writeSandboxed(folder, write, plugins)
      // Bundle the service worker before writing the licences page, which must list the packages in it. Write the
      // service worker last, because its list of files to cache includes the licences page.
      const serviceWorker = await classic(serviceWorkerEntry, plugins)
      write("licenses.html", noticesPage(noticesFor(packages)))
      write("sw.js", withManifest(serviceWorker, offlineManifestOf(readSite(folder))))
    },
    // The development server builds the embed script on each request.
    configureServer: ({ middlewares }) => {
      middlewares.use(
        "/course",
        ({ url = "" }, response, next) =>
          void builtinCourse().then(
            (files) => response.setHeader("content-type", "text/javascript").end(files.get(`course${url}`)),
            next,
          ),
      )
      middlewares.use(({ url = "" }, response, next) => {
        if (!/^\/(scenario-archive|editions)\b.*\.js$/.test(url)) return next()
        void scenarioArchive().then(
          (files) => response.setHeader("content-type", "text/javascript").end(files.get(url.slice(1))),
          next,
        )
      })
      middlewares.use(
        "/manual",
        ({ url = "" }, response, next) =>
          void manualFiles(classic).then((files) => {
            const content = files.get(`manual${url}`)
            if (content === undefined) return next()
            response.setHeader("content-type", textTypes[extname(url)] ?? "application/octet-stream").end(content)
          }, next),
      )
      // The engine changes during development, so the development server has no snapshots.
      middlewares.use("/boot/index.js", (_request, response) =>
        response.setHeader("content-type", "text/javascript").end('document.currentScript.dataset.json = "{}"'),
      )
      middlewares.use("/licenses.html", (_request, response) =>
        response.end("The licences page lists what a build contains. Run `npm run build` to generate it."),
      )
      for (const [path, bundle] of Object.entries({ "/embed.js": embedScript, "/embed-page.js": embedPageScript }))
        middlewares.use(
          path,
          (_request, response) =>
            void bundle().then((script) => response.setHeader("content-type", "text/javascript").end(script)),
        )
    },
  }
}

/**
 * The files of the built-in course. Their module is imported at run time, because it needs generated sources, which may
 * not exist yet when Vite bundles its configuration.
 */
async function builtinCourse(): Promise<SiteFiles> {
  const { builtinCourseFiles } = (await import(
    new URL("archive/lessons.ts", import.meta.url).href
  )) as typeof LessonArchive
  return builtinCourseFiles()
}

/**
 * The files of the scenario archive. Their module is imported at run time, for the same reason as in `builtinCourse`.
 */
async function scenarioArchive(): Promise<SiteFiles> {
  const { archiveFiles } = (await import(new URL("site-archive.ts", import.meta.url).href)) as typeof SiteArchive
  return archiveFiles()
}

/** Imported at run time for the same reason. */
async function bootSnapshots(): Promise<Openings> {
  const { builtinBootFiles } = (await import(
    new URL("site-boot-cache.ts", import.meta.url).href
  )) as typeof SiteBootCache
  return builtinBootFiles()
}

/** The script that other pages load to embed clusters. */
export const embedScript = (plugins: readonly Plugin[] = []): Promise<string> =>
  classic(join(root, "src/embed/loader.ts"), plugins)

/** The part of the embed script that is loaded on demand. Its headers may not say UTF-8, so it is escaped to ASCII. */
const embedPageScript = async (plugins: readonly Plugin[] = []): Promise<string> =>
  (await classic(join(root, "src/embed/page/main.ts"), plugins)).replaceAll(
    /[\u0080-\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  )

/**
 * Bundles a module and its imports into one classic script. Modules load only from the same origin or with CORS, which
 * many servers do not allow.
 */
async function classic(entry: string, plugins: readonly Plugin[] = []): Promise<string> {
  const built = await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: "error",
    plugins: [...plugins],
    build: {
      write: false,
      target: "es2023",
      modulePreload: false,
      rolldownOptions: {
        input: entry,
        transform: { define: { "import.meta": "{}" } },
        output: { format: "iife", name: "orrery" },
      },
    },
  })
  const [result] = [built].flat()
  const script = result && "output" in result ? result.output[0] : undefined
  if (script?.type !== "chunk") throw new Error(`${entry} was not built`)
  return script.code
}

/**
 * Writes the document for a frame without an origin. It shares the build's styles and engine. Font files would need an
 * origin, so the Latin fonts are inlined in the stylesheet.
 */
async function writeSandboxed(
  folder: string,
  write: (name: string, text: string) => void,
  plugins: readonly Plugin[],
): Promise<void> {
  const assets = readdirSync(join(folder, "assets"))
  const asset = (name: string): Buffer => readFileSync(join(folder, "assets", name))
  const styles = assets
    .filter((name) => name.endsWith(".css") && !name.startsWith("monaco"))
    .map((name) => String(asset(name)))
  const engine = assets.find((name) => name.startsWith("engine.worker"))
  if (engine === undefined) throw new Error("the engine's worker was not built")
  write(
    "assets/sandboxed.css",
    styles
      .join("\n")
      .replaceAll(
        /url\([^()]*\/([\w-]*-latin-wght[\w-]*\.woff2)\)/g,
        (_, font: string) => `url(data:font/woff2;base64,${asset(font).toString("base64")})`,
      ),
  )
  write("sandboxed-engine.js", `importScripts(new URL("assets/${engine}", self.siteUrl).href)\n`)
  for (const [path, content] of sandboxedDownloads(readSite(folder))) write(path, String(content))
  write("sandboxed.js", await classic(join(root, "src/ui/embedded/sandboxed.tsx"), [lean, ...plugins]))
  const classicTags = '<link rel="stylesheet" href="assets/sandboxed.css" /><script defer src="sandboxed.js"></script>'
  write(
    "sandboxed.html",
    read("frame.html")
      // Allow WebAssembly, because the frame's worker is a blob, which inherits the frame's content security policy.
      .replace("script-src 'self'", "script-src 'self' 'wasm-unsafe-eval'")
      .replace('src="/browser-check.js"', 'src="browser-check.js"')
      .replace('<script type="module" src="/src/ui/embedded/frame.tsx"></script>', classicTags),
  )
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

/** The service worker script for one build. */
export const serviceWorkerFor = async (version: string, files: OfflineManifest["files"]): Promise<string> =>
  withManifest(await classic(serviceWorkerEntry), { version, files })

const withManifest = (script: string, manifest: OfflineManifest): string =>
  `${offlineManifestLine(manifest)}\n${script}`
