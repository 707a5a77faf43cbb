import { parseJson } from "../../../../core/base/json.ts"
import { textsAt } from "../../../../core/base/json-path.ts"

const recentMax = 8

/** The earlier versions of an edit, from their stored form. */
export const readVersions = (stored: string | undefined): readonly string[] => textsAt(parseJson(stored))

/** Adds a version. The first always stays, because a rewind returns the object to it. */
export const withVersion = (versions: readonly string[], text: string): readonly string[] =>
  [...new Set([...versions, text])].filter((_, i, all) => i === 0 || i >= all.length - recentMax)
