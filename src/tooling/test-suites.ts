// Runs Vitest or Playwright, and reads the results from its JSON report.
import { spawnSync } from "node:child_process"
import { readFileSync, rmSync } from "node:fs"
import type { JSONReport, JSONReportSpec, JSONReportSuite } from "@playwright/test/reporter"
import type { JsonTestResults } from "vitest/node"
import { titlesIn, type Tier } from "./test-tiers.ts"

export interface Results {
  readonly passed: number
  /** The title of each failed test, with the start of its error. */
  readonly failed: readonly string[]
  /** The full titles of the skipped tests. */
  readonly skipped: readonly string[]
}

export function runVitest(tier: Tier): Results {
  const path = "e2e/output/vitest.json"
  const options = ["run", "--reporter=default", "--reporter=json", `--outputFile.json=${path}`]
  return runSuite(tier, "vitest", options, path, (report: JsonTestResults) => ({
    passed: report.numPassedTests,
    failed: report.testResults
      .flatMap(({ assertionResults }) => assertionResults)
      .filter(({ status }) => status === "failed")
      .map(({ fullName, failureMessages }) => failureText(fullName, failureMessages?.[0])),
    skipped: report.testResults
      .flatMap(({ assertionResults }) => assertionResults)
      .filter(({ status }) => status !== "passed" && status !== "failed")
      .map(({ fullName }) => fullName)
      // Vitest also reports the tests of later tiers as skipped.
      .filter((title) => titlesIn(tier).test(title)),
  }))
}

export function runPlaywright(tier: Tier): Results {
  return runSuite(
    tier,
    "playwright",
    ["test", "--reporter=list,json"],
    "e2e/output/playwright.json",
    ({ stats, suites }: JSONReport) => ({
      passed: stats.expected,
      failed: specsIn(suites)
        .filter(({ ok }) => !ok)
        .map(({ title, tests }) => failureText(title, tests[0]?.results[0]?.error?.stack)),
      skipped: specsIn(suites)
        .filter(({ tests }) => tests.some(({ status }) => status === "skipped"))
        .map(({ title }) => title),
    }),
  )
}

const specsIn = (suites: readonly JSONReportSuite[] = []): readonly JSONReportSpec[] =>
  suites.flatMap((suite) => [...suite.specs, ...specsIn(suite.suites)])

const failureText = (title: string, error = ""): string => [title, ...error.slice(0, 1_000).split("\n")].join("\n  ")

/**
 * Runs a test tool and reads its report. If the tool fails without a failed test, such as by not starting, that counts
 * as one failure.
 */
function runSuite<Report>(
  tier: Tier,
  command: string,
  options: string[],
  reportPath: string,
  read: (report: Report) => Results,
): Results {
  rmSync(reportPath, { force: true })
  const { status } = spawnSync([command, ...options].join(" "), {
    stdio: "inherit",
    // On Windows, npm installs tools as .cmd files, which only a shell can start.
    shell: true,
    env: { ...process.env, ORRERY_TEST_TIER: tier, PLAYWRIGHT_JSON_OUTPUT_FILE: reportPath },
  })
  const results = readReport(reportPath, read)
  return status === 0 || results.failed.length > 0 ? results : { ...results, failed: [`${command}, outside any test`] }
}

function readReport<Report>(path: string, read: (report: Report) => Results): Results {
  try {
    return read(JSON.parse(readFileSync(path, "utf8")) as Report)
  } catch {
    return { passed: 0, failed: [`${path} was not written`], skipped: [] }
  }
}
