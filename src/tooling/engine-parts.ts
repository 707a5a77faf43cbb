// A Vite plugin that moves rarely used code out of the engine's worker. See "Loading on demand" in src/worker/README.md.
//
// The engine is synchronous, so it cannot await `import()`. The bundler still splits the code at `import()`, but into
// CommonJS chunks, which `download-parts.ts` loads with `importScripts`.
import { readFileSync } from "node:fs"
import { basename } from "node:path"
import { fileURLToPath } from "node:url"
import { parseSync, type Plugin, type RenderBuiltAssetUrl, type Rolldown } from "vite"

const loader = fileURLToPath(new URL("../worker/session/download-parts.ts", import.meta.url))
/** What the bundler makes of `import()` in a CommonJS chunk. */
const compiledImport = /Promise\.resolve\(\)\.then\(\(\) => require\(("[^"]+")\)\)/g

const output: Rolldown.OutputOptions = {
  format: "cjs",
  chunkFileNames: "assets/engine-part-[name]-[hash].js",
  // Without this group, modules that the parts use too would leave the worker's file.
  codeSplitting: { groups: [{ name: "engine.worker", tags: ["$initial"] }] },
}

export function engineParts(): Plugin {
  let hasParts = false
  return {
    name: "engine-parts",
    enforce: "pre",
    options: ({ input }) => void (hasParts = typeof input === "string" && input.endsWith("/engine.worker.ts")),
    outputOptions: (options) => (hasParts ? { ...options, ...output } : options),
    load: { filter: { id: /\.on-demand\.ts$/ }, handler: (id) => stubOf(id, readFileSync(id, "utf8")) },
    renderChunk(code, { isEntry, imports, dynamicImports, fileName }, _options, { chunks }) {
      if (!hasParts) return undefined
      const linked = code.replaceAll(compiledImport, "$1")
      if (isEntry && imports.length > 0) this.error(`the engine must start from one file, but needs ${imports.join()}`)
      if (/requirePart\(Promise/.test(linked))
        this.error(`${fileName} does not load each of its parts from a file of its own: ${dynamicImports.join()}`)
      const parts = Object.keys(chunks)
        .filter((name) => name !== fileName)
        .map((name) => `./${basename(name)}`)
      return isEntry
        ? `self.engineParts = ${JSON.stringify(parts)};(function (exports) {${linked}\n})(self.engineExports = {})`
        : `self.downloadedPart = function (require, exports) {${linked}\n}`
    },
  }
}

/** Locates the engine's assets beside its worker. In a CommonJS chunk, Vite would use Node's `require` for that. */
export const engineAssetUrl: RenderBuiltAssetUrl = (file, { hostId }) =>
  /^engine(\.worker|-part)-/.test(basename(hostId))
    ? { runtime: `new URL(${JSON.stringify(basename(file))}, self.location.href).href` }
    : undefined

/** A module with the same functions as `source`, each of which loads the real one and calls it. */
function stubOf(path: string, source: string): string {
  const entries = parseSync(path, source).module.staticExports.flatMap((statement) => statement.entries)
  const names = entries.filter(({ isType }) => !isType).map(({ exportName }) => exportName.name)
  if (names.includes(null)) throw new Error(`${path} must export only named functions`)
  return [
    `import { requirePart } from ${JSON.stringify(loader)}`,
    `const part = () => requirePart(import(${JSON.stringify(`${path}?code`)}))`,
    ...names.map((name) => `export const ${name} = (...values) => part().${name}(...values)`),
  ].join("\n")
}
