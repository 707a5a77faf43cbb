import { realpathSync } from "node:fs"
import { fileURLToPath } from "node:url"

/** The root directory of the clone. */
export const root: string = realpathSync(fileURLToPath(new URL("../..", import.meta.url)))
