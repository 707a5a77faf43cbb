import { bundlePath } from "../../../teaching/lessons/content.ts"
import { assignmentsOf } from "../../../teaching/lessons/assignments.ts"
import type { Catalog } from "../../../teaching/lessons/contract.ts"
import { classPaths } from "../../../worker/protocol/live-class.ts"
import { keepSiteData } from "../../platform/site-data.ts"
import { siteUrl } from "../../platform/site-url.ts"

const retryMillis = 30_000

/**
 * Downloads the course and the page's code, one file at a time, so that the student can go on while the server is away.
 * Over HTTPS the service worker does that.
 */
export async function downloadCourse(catalog: Catalog): Promise<void> {
  if (isSecureContext) return
  try {
    for (const each of assignmentsOf(catalog)) if ("key" in each) await keepSiteData(bundlePath(each.key))
    const assets = (await (await fetch(siteUrl(classPaths.assets))).json()) as readonly string[]
    for (const path of assets) await (await fetch(siteUrl(path), { priority: "low" })).arrayBuffer()
  } catch {
    setTimeout(() => void downloadCourse(catalog), retryMillis)
  }
}
