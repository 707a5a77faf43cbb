import { translateMessage } from "../../messages/format.ts"
import { siteUrl } from "../state/site-url.ts"

/** Loads a file of the site's course (see tooling/site-course.ts). Unlike `fetch`, a script works in a sandboxed frame. */
export async function loadSiteData<T>(path: string): Promise<T> {
  const script = document.createElement("script")
  script.src = siteUrl(path)
  await new Promise((resolve) => {
    script.addEventListener("load", resolve)
    script.addEventListener("error", resolve)
    document.head.append(script)
  })
  script.remove()
  const { json } = script.dataset
  if (json === undefined) throw new Error(translateMessage("course>error>load", { file: path }))
  return JSON.parse(json) as T
}
