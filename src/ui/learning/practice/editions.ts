import { editionPath, latestEdition, type TemplateKind, type Templates } from "../../../teaching/practice/editions.ts"
import { loadSiteData } from "../../platform/site-data.ts"

/** Returns a function that gives the bank or catalogue of an edition. It downloads a released one on first use. */
export function byEdition<T>(
  kind: TemplateKind,
  latest: T,
  read: (files: Templates) => T,
): (edition: number) => Promise<T> {
  const loaded: Record<number, T> = { [latestEdition]: latest }
  return async (edition) => (loaded[edition] ??= read(await loadSiteData<Templates>(editionPath(edition, kind))))
}
