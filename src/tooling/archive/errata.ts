import { readFileSync } from "node:fs"
import { join } from "node:path"
import { readFields } from "../../teaching/practice/template.ts"
import { errataShape, type Errata } from "../../world/scenarios/errata/format.ts"
import { archiveDirectory } from "./store.ts"

/** Throws a `TemplateError` if the file is invalid. */
export const readErrata = (): Errata =>
  readFields(
    { path: "archive/errata.yaml", text: readFileSync(join(archiveDirectory, "errata.yaml"), "utf8") },
    errataShape,
  )
