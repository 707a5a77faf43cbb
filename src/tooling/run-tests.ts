// `npm test`: runs the quick unit and browser tests. `--medium` adds the medium ones. `--all` also adds the checks and the
// slow tests, and `--sample` the checks and some of the slow tests. `--shard=1/4` runs one of four parts, of which the
// first has the checks.
// It ends with what was left out, skipped or failed, and the line `N passed, M failed, K skipped`.
import { spawn, spawnSync } from "node:child_process"
import { once } from "node:events"
import { mkdirSync, writeFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { parseArgs } from "node:util"
import durations from "../../config/test-durations.json" with { type: "json" }
import { check } from "./check.ts"
import { shareCompileCache } from "./compile-cache.ts"
import { generate } from "./generate/generate.ts"
import { explainSkipped } from "./skipped-tests.ts"
import { filesIn, filesWithSlowTests, testFiles } from "./test-files.ts"
import { durationsToStore, sampleFiles } from "./test-sample.ts"
import { runPlaywright, runVitest, type Results, type Selection } from "./test-suites.ts"
import { seed } from "./test-tiers.ts"

const { medium, all, sample, shard } = parseArgs({
  options: {
    medium: { type: "boolean" },
    all: { type: "boolean" },
    sample: { type: "boolean" },
    shard: { type: "string" },
  },
}).values
if (sample && (all || shard)) throw new Error("Use --sample without --all and --shard.")
const tier = all || sample ? "slow" : medium ? "medium" : "quick"

const recentCommits = 50

/** The files with uncommitted changes, and then those of the recent commits. Empty outside a repository. */
function changedFiles(): readonly string[] {
  const git = (...args: string[]): string[] => spawnSync("git", args, { encoding: "utf8" }).stdout?.match(/.+/g) ?? []
  const uncommitted = [...git("diff", "--name-only", "HEAD"), ...git("ls-files", "--others", "--exclude-standard")]
  return [...new Set([...uncommitted, ...git("log", `-${recentCommits}`, "--name-only", "--format=")])]
}

/** What to run, and a note on what that leaves out. */
function plan(): { readonly selections: readonly Selection[]; readonly note?: string } {
  if (!sample) return { selections: [{ tier, shard }] }
  const candidates = filesWithSlowTests()
  const sampled = sampleFiles(candidates, filesIn("slow", testFiles), { seed, durations, changed: changedFiles() })
  const leftOut = candidates.filter((path) => !sampled.includes(path))
  writeFileSync("e2e/output/left-out.txt", `${leftOut.toSorted().join("\n")}\n`)
  return {
    selections: [
      { tier: "slow", files: sampled },
      { tier: "medium", files: filesIn("medium", testFiles).filter((path) => !sampled.includes(path)) },
    ],
    note:
      `Left out, and not counted: the slow tests in ${leftOut.length} of the ${candidates.length} files that have some.\n` +
      "e2e/output/left-out.txt lists those files, and `npm test -- --all` runs them.",
  }
}

process.chdir(fileURLToPath(new URL("../..", import.meta.url)))
shareCompileCache()
mkdirSync("e2e/output", { recursive: true })
generate()

const { selections, note } = plan()
function describeRun(): void {
  if (tier !== "slow") return
  console.log(
    `Seed ${seed}. To repeat this run: ORRERY_TEST_SEED=${seed} npm test -- ${process.argv.slice(2).join(" ")}`,
  )
  if (note) console.log(note)
}
describeRun()

// The build mostly uses one core, so it runs in the background. If it fails, so do the browser tests, which retry it.
const build = spawn(process.execPath, ["e2e/support/test-site.ts"], {
  stdio: "inherit",
  env: { ...process.env, ORRERY_TEST_TIER: tier },
})
const built = once(build, "exit")
const hasChecks = tier === "slow" && (!shard || shard.startsWith("1/"))
const results: Results[] = hasChecks ? [{ ...check(), skipped: [] }] : []
results.push(...selections.map(runVitest))
await built
// Saves hashing the site's sources again.
if (build.exitCode === 0) process.env["ORRERY_TEST_REUSE_BUILD"] = "1"
results.push(...selections.map(runPlaywright))
console.log(`\nThe tests took ${(process.uptime() / 60).toFixed(1)} minutes.`)
describeRun()

if (all && !shard) {
  const measured = Object.fromEntries(results.flatMap((each) => Object.entries(each.durations ?? {})))
  writeFileSync("e2e/output/test-durations.json", `${JSON.stringify(durationsToStore(measured), null, 2)}\n`)
}

const passed = results.reduce((sum, each) => sum + each.passed, 0)
const failed = results.flatMap((each) => each.failed)
const skipped = results.flatMap((each) => each.skipped)
for (const line of explainSkipped(skipped)) console.log(line)
for (const failure of failed) console.log(`\nFailed: ${failure}`)
console.log(`\n${passed} passed, ${failed.length} failed, ${skipped.length} skipped`)
process.exitCode = failed.length === 0 ? 0 : 1
