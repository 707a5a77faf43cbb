// Groups the modules that a visit needs at once into a few files. The bundler's default is a file for each combination
// of lazy importers, which made a hundred requests.
import { fileURLToPath } from "node:url"
import { normalizePath, type Plugin, type Rolldown } from "vite"

const sourcePath = (path: string): string => normalizePath(fileURLToPath(new URL(`../${path}`, import.meta.url)))

type Roots = Readonly<Record<string, readonly string[]>>

const entryPoints: Roots = { main: ["ui/app/entry/main.tsx"], frame: ["ui/embedded/frame.tsx"] }
const lessonRoots = ["ui/app/task-pane/learning-pane.tsx", "ui/learning/lesson/runner/route.ts"]

/** The modules that are loaded at the start of a visit, by stage. Each stage has loaded the earlier ones. */
const stages: readonly Roots[] = [
  entryPoints,
  // They must run before the page's modules, so they cannot share a chunk with those.
  { migrations: ["ui/app/saved-work/migrations/migrate-storage.ts"] },
  { page: ["ui/app/entry/start.tsx"], embed: ["ui/embedded/start.tsx"], live: ["ui/app/live/start.tsx"] },
  { lesson: lessonRoots },
]

type Graph = Pick<Rolldown.ChunkingContext, "getModuleInfo">

/** The modules that these import, directly or indirectly, without dynamic imports. */
function importedBy(roots: readonly string[], graph: Graph): ReadonlySet<string> {
  const found = new Set(roots.map(sourcePath))
  for (const id of found) for (const imported of graph.getModuleInfo(id)?.importedIds ?? []) found.add(imported)
  return found
}

/** Names each module's chunk after the roots that import it, so that no page loads a module that only another needs. */
function chunkNames(graph: Graph): ReadonlyMap<string, string> {
  const names = new Map<string, string>()
  for (const stage of stages) {
    const importers = new Map<string, readonly string[]>()
    for (const [name, roots] of Object.entries(stage))
      for (const id of importedBy(roots, graph)) importers.set(id, [...(importers.get(id) ?? []), name])
    for (const [id, roots] of importers) if (!names.has(id)) names.set(id, roots.join("-"))
  }
  // Importing an entry point starts its page, so it must not share a chunk with modules that other pages import.
  for (const path of Object.values(entryPoints).flat()) names.delete(sourcePath(path))
  return names
}

/** The `codeSplitting` option of the site's build. Other modules are split as usual. */
export function startupChunks(): Rolldown.CodeSplittingOptions {
  let names: ReadonlyMap<string, string> | undefined
  const name = (id: string, graph: Graph): string | undefined => (names ??= chunkNames(graph)).get(id)
  return { groups: [{ name, debugName: "startup" }], includeDependenciesRecursively: false }
}

/** The modules that index.html needs for a lesson's first screen. */
const firstScreen = ["ui/app/entry/start.tsx", ...lessonRoots].map(sourcePath)

/** Makes index.html request the files of its first screen at once. Each would otherwise wait for its importer to run. */
export const preloadFirstScreen = (): Plugin => ({
  name: "preload-first-screen",
  apply: "build",
  transformIndexHtml(html, { path, bundle = {} }) {
    if (path !== "/index.html") return []
    const chunks = Object.values(bundle).filter((file) => file.type === "chunk")
    const needed = new Set(
      chunks.filter(({ moduleIds, facadeModuleId }) =>
        firstScreen.some((id) => id === facadeModuleId || moduleIds.includes(id)),
      ),
    )
    for (const { imports } of needed)
      for (const chunk of chunks) if (imports.includes(chunk.fileName)) needed.add(chunk)
    const styles = [...needed].flatMap(({ viteMetadata }) => [...(viteMetadata?.importedCss ?? [])])
    // The largest comes first, because over HTTP/1.1 a browser makes only six requests at a time.
    const scripts = [...needed].toSorted((a, b) => b.code.length - a.code.length)
    const links = [
      ...scripts.map(({ fileName }) => ({ rel: "modulepreload", href: `./${fileName}` })),
      ...styles.map((name) => ({ rel: "preload", as: "style", href: `./${name}` })),
    ]
    return links
      .filter(({ href }) => !html.includes(href))
      .map((link) => ({ tag: "link", attrs: { ...link, crossorigin: true }, injectTo: "head" }))
  },
})
