// Records which npm packages end up in a set of bundles.
import { readFileSync } from "node:fs"
import { join, relative, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { normalizePath, type Plugin } from "vite"

const root = fileURLToPath(new URL("../../..", import.meta.url))

/** The directory of a package that is installed at the top level. */
export const installedPackage = (name: string): string => join(root, "node_modules", name)

/**
 * Adds the directory of each package in a build to `packages`. Vite builds each worker separately, so `worker.plugins`
 * needs this plugin too.
 */
export function recordPackages(packages: Set<string>): Plugin {
  return {
    name: "record-packages",
    apply: "build",
    generateBundle(_options, bundle) {
      // Every loaded module counts, because a constant can be inlined from a module that is then dropped.
      const emitted = Object.values(bundle).flatMap((file) =>
        file.type === "chunk" ? file.moduleIds : file.originalFileNames,
      )
      for (const directory of [...this.getModuleIds(), ...emitted].flatMap(packagesOf)) packages.add(directory)
    },
  }
}

function packagesOf(id: string): readonly string[] {
  // The bundlers add helpers of their own as virtual modules.
  const bundler = /^\0(vite|rolldown)\//.exec(id)?.[1]
  if (bundler) return [installedPackage(bundler)]
  const path = resolve(root, id.replace("\0", "").replace(/\?.*/, ""))
  const directory = /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/.exec(normalizePath(relative(root, path)))?.[0]
  if (directory) return [join(root, directory)]
  return path.endsWith(".css") ? importedByStyleSheet(path) : []
}

/** Tailwind inlines `@import` rules, so the imported files never become modules. */
function importedByStyleSheet(path: string): readonly string[] {
  return [...readFileSync(path, "utf8").matchAll(/^@import ["']([^"']+)/gm)].flatMap(([, specifier = ""]) =>
    packagesOf(specifier.startsWith(".") ? join(path, "..", specifier) : installedPackage(specifier)),
  )
}
