// `npm test`: runs the quick unit and browser tests. `--all` adds the checks and the slow tests.
// It ends with what was skipped or failed, and the line `N passed, M failed, K skipped`.
import { spawn } from "node:child_process"
import { once } from "node:events"
import { mkdirSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { parseArgs } from "node:util"
import { check } from "./check.ts"
import { shareCompileCache } from "./compile-cache.ts"
import { generate } from "./generate/generate.ts"
import { explainSkipped } from "./skipped-tests.ts"
import { runPlaywright, runVitest, type Results } from "./test-suites.ts"

const { values: options } = parseArgs({ options: { all: { type: "boolean" } } })
const tier = options.all ? "slow" : "quick"

process.chdir(fileURLToPath(new URL("../..", import.meta.url)))
shareCompileCache()
mkdirSync("e2e/output", { recursive: true })
generate()

// The build mostly uses one core, so it runs in the background. If it fails, so do the browser tests, which retry it.
const build = spawn(process.execPath, ["e2e/support/test-site.ts"], {
  stdio: "inherit",
  env: { ...process.env, ORRERY_TEST_TIER: tier },
})
const built = once(build, "exit")
const results: Results[] = options.all ? [{ ...check(), skipped: [] }] : []
results.push(runVitest(tier))
await built
results.push(runPlaywright(tier))
console.log(`\nThe tests took ${(process.uptime() / 60).toFixed(1)} minutes.`)

const passed = results.reduce((sum, each) => sum + each.passed, 0)
const failed = results.flatMap((each) => each.failed)
const skipped = results.flatMap((each) => each.skipped)
for (const line of explainSkipped(skipped)) console.log(line)
for (const failure of failed) console.log(`\nFailed: ${failure}`)
console.log(`\n${passed} passed, ${failed.length} failed, ${skipped.length} skipped`)
process.exitCode = failed.length === 0 ? 0 : 1
