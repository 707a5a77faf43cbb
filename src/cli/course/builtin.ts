import { asBuiltin, builtinPrefix } from "../../teaching/lessons/assignments.ts"
import type { Library } from "../../teaching/lessons/contract.ts"
import { libraryIn } from "../../tooling/site/course.ts"
import { builtinLessons } from "../lesson-folders.ts"

let cached: Library | undefined

/** The built-in lessons and scenarios, as another course refers to them. */
export function builtinLibrary(): Library {
  if (cached) return cached
  const library = libraryIn(builtinLessons)
  const bundles = Object.entries(library.bundles).map(([key, files]) => [builtinPrefix + key, files] as const)
  cached = { ...asBuiltin(library), bundles: Object.fromEntries(bundles), missing: [], problems: [] }
  return cached
}
