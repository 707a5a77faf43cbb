import { createStore, type UseStore } from "./key-value.ts"

/** A course's own copy of an IndexedDB database. */
export const databaseIn = (courseScope: string, name: string, store: string): UseStore =>
  createStore(courseScope === "" ? name : `${name}/${courseScope}`, store)
