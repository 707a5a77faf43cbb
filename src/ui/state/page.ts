import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { isEmbedded } from "./is-embedded.ts"
import type { Page, PageName } from "./page-names.ts"

export { pageNames, type PageName } from "./page-names.ts"

/** The page that is shown; undefined while the cluster is. */
export const shownPage = createStore<Page | undefined>()(() => undefined)

export const usePage = (): Page | undefined => useStore(shownPage)

/** An embed has no pages. */
export function showPage(name: PageName, topic?: string): void {
  if (!isEmbedded) shownPage.setState({ name, topic }, true)
}

export const closePage = (): void => shownPage.setState(undefined, true)

/** The query string of a page: "?page=course&topic=cka". */
export const pageQuery = ({ name, topic }: Page): string =>
  `?${new URLSearchParams({ page: name, ...(topic !== undefined && { topic }) }).toString()}`
