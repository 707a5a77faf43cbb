import { translateMessage } from "../../messages/format.ts"
import { siteUrl } from "./site-url.ts"
import { loadDataScript } from "./data-script.ts"

const kept = new Map<string, unknown>()

/** Loads a file of the site's course (see tooling/site/course.ts). Unlike `fetch`, a script works in a sandboxed frame. */
export async function loadSiteData<T>(path: string): Promise<T> {
  const data = (kept.get(path) as T | undefined) ?? (await loadDataScript<T>(siteUrl(path)))
  if (data === undefined) throw new Error(translateMessage("course>error>load", { file: path }))
  return data
}

/** Keeps a file in memory, so that it loads while the server is away. */
export const keepSiteData = async (path: string): Promise<void> => void kept.set(path, await loadSiteData(path))
