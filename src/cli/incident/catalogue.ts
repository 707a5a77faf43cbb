import { latestEdition } from "../../teaching/practice/editions.ts"
import { readCatalogue, type Catalogue } from "../../teaching/practice/incidents/catalogue.ts"
import { builtinTemplates } from "../../tooling/archive/editions.ts"
import { filesIn } from "../lesson-folders.ts"

const builtin: Record<number, Catalogue> = {}

/** An edition's catalogue, with the files in `directory` added. They replace those with the same path. */
export function loadCatalogue(edition = latestEdition, directory?: string): Catalogue {
  if (directory === undefined) return (builtin[edition] ??= readCatalogue(builtinTemplates("incidents", edition)))
  return readCatalogue({ ...builtinTemplates("incidents", edition), ...filesIn(directory) })
}
