import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { storage } from "../platform/storage.ts"

const key = "queries"

/** The PromQL queries that the user has saved in this browser, newest first. */
export function savedQueries(): readonly string[] {
  const stored = storage.getJson(key)
  return Array.isArray(stored) ? stored.filter((query) => typeof query === "string") : []
}

const saved = createStore<readonly string[]>()(savedQueries)
storage.onOtherTab(key, () => saved.setState(savedQueries(), true))

export const useSavedQueries = (): readonly string[] => useStore(saved)

function store(queries: readonly string[]): void {
  storage.setItem(key, JSON.stringify([...new Set(queries)]))
  saved.setState(savedQueries(), true)
}

export const saveQueries = (queries: readonly string[]): void => store([...queries, ...savedQueries()])

export const removeQuery = (query: string): void => store(savedQueries().filter((each) => each !== query))
