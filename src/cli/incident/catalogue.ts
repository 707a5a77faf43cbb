import { join } from "node:path"
import { readCatalogue, type Catalogue } from "../../teaching/practice/incidents/catalogue.ts"
import { builtinLessons, filesIn } from "../lesson-folders.ts"

/** The built-in catalogue. The files in `directory` are added to it, and replace those with the same path. */
export const loadCatalogue = (directory?: string): Catalogue =>
  readCatalogue({
    ...filesIn(join(builtinLessons, "practice", "incidents")),
    ...(directory === undefined ? {} : filesIn(directory)),
  })
