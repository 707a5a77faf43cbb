// `npm test`: runs the checks, the unit tests and the browser tests, then prints `N passed, M failed, K skipped`.
import { spawnSync } from "node:child_process"
import { mkdirSync, readFileSync, rmSync } from "node:fs"
import { resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { check } from "./check.ts"

interface Count {
  passed: number
  failed: number
  skipped: number
}

process.chdir(fileURLToPath(new URL("../..", import.meta.url)))
// Many tests start Node. With this cache, only the first has to strip the engine's types.
process.env["NODE_COMPILE_CACHE"] ??= resolve("node_modules/.cache/node")
mkdirSync("e2e/output", { recursive: true })

const counts = [
  { ...check(), skipped: 0 },
  suite(
    "vitest",
    ["run", "--reporter=default", "--reporter=json", "--outputFile.json=e2e/output/vitest.json"],
    "e2e/output/vitest.json",
    (report: VitestReport) => ({
      passed: report.numPassedTests,
      failed: report.numFailedTests,
      skipped: report.numPendingTests,
    }),
  ),
  suite("playwright", ["test", "--reporter=list,json"], "e2e/output/playwright.json", (report: PlaywrightReport) => ({
    passed: report.stats.expected,
    failed: report.stats.unexpected + report.stats.flaky,
    skipped: report.stats.skipped,
  })),
]
const total = (outcome: keyof Count) => counts.reduce((sum, count) => sum + count[outcome], 0)
console.log(`\n${total("passed")} passed, ${total("failed")} failed, ${total("skipped")} skipped`)
process.exitCode = total("failed") === 0 ? 0 : 1

interface VitestReport {
  numPassedTests: number
  numFailedTests: number
  numPendingTests: number
}
interface PlaywrightReport {
  stats: { expected: number; unexpected: number; flaky: number; skipped: number }
}

/**
 * Runs a test tool and reads its report. If the tool fails without a failed test, such as by not starting, that counts
 * as one failure.
 */
function suite<Report>(command: string, options: string[], reportPath: string, read: (report: Report) => Count): Count {
  rmSync(reportPath, { force: true })
  const { status } = spawnSync(command, options, {
    stdio: "inherit",
    // Use a shell on Windows, where the commands that npm installs are batch files.
    shell: process.platform === "win32",
    env: { ...process.env, PLAYWRIGHT_JSON_OUTPUT_FILE: reportPath },
  })
  const count = readReport(reportPath, read)
  return { ...count, failed: status === 0 ? count.failed : Math.max(count.failed, 1) }
}

function readReport<Report>(path: string, read: (report: Report) => Count): Count {
  try {
    return read(JSON.parse(readFileSync(path, "utf8")) as Report)
  } catch {
    return { passed: 0, failed: 1, skipped: 0 }
  }
}
