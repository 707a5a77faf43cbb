import { storage } from "./storage.ts"

const key = "been-here"

/** Whether this is the browser's first visit, and not from a shared link. */
export const isFirstVisit = (): boolean => storage.getItem(key) === null && location.hash.length < 2

/**
 * The same, but it returns true at most once. If storage does not work it returns false, because otherwise every visit
 * would count as the first.
 */
export function isNewcomer(): boolean {
  const isNew = isFirstVisit()
  return storage.setItem(key, "yes") && isNew
}
