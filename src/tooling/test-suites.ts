// Runs Vitest or Playwright, and reads the results from its JSON report.
import { spawnSync } from "node:child_process"
import { readFileSync, rmSync } from "node:fs"
import type { JSONReport, JSONReportSuite } from "@playwright/test/reporter"
import type { JsonTestResults } from "vitest/node"

export interface Results {
  readonly passed: number
  readonly failed: number
  /** The full titles of the skipped tests. */
  readonly skipped: readonly string[]
}

/** The tests of `npm test`, or the content tests. */
type Mode = "test" | "content"

export function runVitest(mode: Mode): Results {
  const path = `e2e/output/vitest-${mode}.json`
  const options = ["run", `--mode=${mode}`, "--reporter=default", "--reporter=json", `--outputFile.json=${path}`]
  return runSuite("vitest", options, path, (report: JsonTestResults) => ({
    passed: report.numPassedTests,
    failed: report.numFailedTests,
    skipped: report.testResults
      .flatMap(({ assertionResults }) => assertionResults)
      .filter(({ status }) => status !== "passed" && status !== "failed")
      .map(({ fullName }) => fullName),
  }))
}

export function runPlaywright(mode: Mode): Results {
  // Playwright empties its output folder, so the second run needs its own.
  const selection =
    mode === "content" ? ["--grep=@content", "--output=e2e/output/browser-content"] : ["--grep-invert=@content"]
  return runSuite(
    "playwright",
    ["test", "--reporter=list,json", ...selection],
    `e2e/output/playwright-${mode}.json`,
    ({ stats, suites }: JSONReport) => ({
      passed: stats.expected,
      failed: stats.unexpected + stats.flaky,
      skipped: suites.flatMap(skippedIn),
    }),
  )
}

const skippedIn = ({ specs, suites = [] }: JSONReportSuite): readonly string[] => [
  ...specs.filter(({ tests }) => tests.some(({ status }) => status === "skipped")).map(({ title }) => title),
  ...suites.flatMap(skippedIn),
]

/**
 * Runs a test tool and reads its report. If the tool fails without a failed test, such as by not starting, that counts
 * as one failure.
 */
function runSuite<Report>(
  command: string,
  options: string[],
  reportPath: string,
  read: (report: Report) => Results,
): Results {
  rmSync(reportPath, { force: true })
  const { status } = spawnSync(command, options, {
    stdio: "inherit",
    // Use a shell on Windows, where the commands that npm installs are batch files.
    shell: process.platform === "win32",
    env: { ...process.env, PLAYWRIGHT_JSON_OUTPUT_FILE: reportPath },
  })
  const results = readReport(reportPath, read)
  return { ...results, failed: status === 0 ? results.failed : Math.max(results.failed, 1) }
}

function readReport<Report>(path: string, read: (report: Report) => Results): Results {
  try {
    return read(JSON.parse(readFileSync(path, "utf8")) as Report)
  } catch {
    return { passed: 0, failed: 1, skipped: [] }
  }
}
