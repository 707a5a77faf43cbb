// What a site has besides the page. The parts that need the engine import it when their turn comes, which takes seconds.
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { bootIndexPath } from "../../worker/protocol/snapshot.ts"
import { builtinCourseFiles } from "../archive/lessons.ts"
import { bundleScripts, declarationsIn, libraryChunks, libraryEntry, shrunk } from "../bundle-scripts.ts"
import { recordPackages } from "../licenses/bundled-packages.ts"
import { noticesFor } from "../licenses/notices.ts"
import { noticesPage } from "../licenses/render.ts"
import { manualFiles } from "../manual/files.ts"
import { root } from "../repository.ts"
import { dataScript } from "./course.ts"
import { offlineManifestOf, withOpeningIndex, type NewFiles, type SiteFiles } from "./files.ts"
import { sandboxedFiles } from "./sandboxed.ts"
import { classic, embedPageScript, embedScript, serviceWorkerScript } from "./scripts.ts"
import type { PartName } from "./steps.ts"

export interface PartContext {
  /** The page and the earlier parts. */
  readonly site: SiteFiles
  /** The npm packages in the site, for the licences page. A part adds those that it bundles. */
  readonly packages: Set<string>
  /** Reports how much of a long part is done, from 0 to 1. */
  readonly advance: (fraction: number) => void
}

export const parts: Readonly<Record<PartName, (context: PartContext) => NewFiles | Promise<NewFiles>>> = {
  // Until there are snapshots, the page boots each cluster itself.
  course: () => [...builtinCourseFiles(), [bootIndexPath, dataScript({})]],

  manual: ({ packages }) => manualFiles((entry) => classic(entry, [recordPackages(packages)])),

  async embed({ packages }) {
    const plugins = [recordPackages(packages)]
    return Object.entries({
      "embed.js": await embedScript(plugins),
      "embed-page.js": await embedPageScript(plugins),
      "embed.d.ts": readFileSync(join(root, "src/worker/protocol/embed.ts")),
      "scorm.js": await classic(join(root, "src/embed/scorm.ts"), plugins),
    })
  },

  archive: async () => (await import("./archive.ts")).archiveFiles(),

  snapshots: async () => (await import("./boot-cache.ts")).builtinBootFiles(),

  sandboxed: ({ site, packages }) => sandboxedFiles(site, [recordPackages(packages)]),

  async library({ packages }) {
    const chunks = libraryChunks(await bundleScripts([libraryEntry], packages))
    return [
      ...chunks.map((chunk) => [`library/${chunk.fileName}`, shrunk(chunk)] as const),
      ["library/orrery.d.ts", declarationsIn("src/library/contract.ts")],
    ]
  },

  async openings({ site, advance }) {
    const { index, files } = await (await import("./boot-cache.ts")).builtinOpenings(advance)
    return [...files, ["index.html", withOpeningIndex(String(site.get("index.html")), index)]]
  },

  // The licences page lists the service worker's packages, and the service worker caches that page.
  async offline({ site, packages }) {
    const serviceWorkerFor = await serviceWorkerScript([recordPackages(packages)])
    const licenses = Buffer.from(noticesPage(noticesFor(packages)))
    const manifest = offlineManifestOf(new Map(site).set("licenses.html", licenses))
    return Object.entries({ "licenses.html": licenses, "sw.js": serviceWorkerFor(manifest) })
  },
}
