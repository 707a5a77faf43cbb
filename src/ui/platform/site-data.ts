import { translateMessage } from "../../messages/format.ts"
import { siteUrl } from "./site-url.ts"
import { loadDataScript } from "./data-script.ts"

/** Loads a file of the site's course (see tooling/site/course.ts). Unlike `fetch`, a script works in a sandboxed frame. */
export async function loadSiteData<T>(path: string): Promise<T> {
  const data = await loadDataScript<T>(siteUrl(path))
  if (data === undefined) throw new Error(translateMessage("course>error>load", { file: path }))
  return data
}
