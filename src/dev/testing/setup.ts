// Runs before each test file. Property tests draw the same cases in every run unless ORRERY_TEST_SEED names others.
import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"
import * as fc from "fast-check"
import { provideQuickJs } from "../../machine/javascript/binary.ts"

provideQuickJs(() => readFileSync(createRequire(import.meta.url).resolve("quickjs-wasi/quickjs.wasm")))
fc.configureGlobal({ seed: Number(process.env["ORRERY_TEST_SEED"] ?? 1) })
// `orrery grade` would otherwise write to the developer's own cache folder.
process.env["ORRERY_CACHE_DIR"] = join(import.meta.dirname, "../../../e2e/output/cache")
