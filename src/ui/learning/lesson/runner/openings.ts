// The entry point imports this module, so it must stay small.
import { openingIndexId, type LessonOpening, type OpeningIndex } from "../../../../worker/protocol/lesson-opening.ts"
import { loadDataScript } from "../../../platform/data-script.ts"
import { siteUrl } from "../../../platform/site-url.ts"

const element = typeof document === "undefined" ? null : document.getElementById(openingIndexId)
const paths = new Map(Object.entries(JSON.parse(element?.textContent ?? "{}") as OpeningIndex))
const loads = new Map<string, Promise<LessonOpening | undefined>>()

/** Embeds, the development server and sites with their own course have no openings. */
export const hasOpening = (id: string): boolean => paths.has(id)

/** A lesson's opening. Undefined if it has none or that cannot be loaded; the engine then reads the lesson's files. */
export async function loadOpening(id: string): Promise<LessonOpening | undefined> {
  const path = paths.get(id)
  if (path !== undefined && !loads.has(id)) loads.set(id, loadDataScript(siteUrl(path)))
  return loads.get(id)
}
