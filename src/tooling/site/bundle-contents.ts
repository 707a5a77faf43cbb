import type { Plugin } from "vite"
import { recordPackages } from "../licenses/bundled-packages.ts"

/** What the site's bundles were built from. */
export interface BundleContents {
  /** The directories of npm packages, for the licences page. */
  readonly packages: Set<string>
  /** The ids of the modules that browsers will run. */
  readonly modules: Set<string>
}

export const noContents = (): BundleContents => ({ packages: new Set(), modules: new Set() })

/** Vite builds each worker separately, so `worker.plugins` needs these plugins too. */
export const recordContents = ({ packages, modules }: BundleContents): Plugin[] => [
  recordPackages(packages),
  {
    name: "record-modules",
    apply: "build",
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === "chunk") for (const id of file.moduleIds) modules.add(id)
    },
  },
]
