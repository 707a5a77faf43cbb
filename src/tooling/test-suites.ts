// Runs Vitest or Playwright, and reads the results from its JSON report.
import { spawnSync } from "node:child_process"
import { readFileSync, rmSync, writeFileSync } from "node:fs"
import { relative } from "node:path"
import type { JSONReport, JSONReportSpec, JSONReportSuite } from "@playwright/test/reporter"
import type { JsonTestResults } from "vitest/node"
import type { Durations } from "./test-sample.ts"
import { titlesIn, type Tier } from "./test-tiers.ts"

export interface Selection {
  readonly tier: Tier
  /** By default, all files of the tier. */
  readonly files?: readonly string[]
  /** One part of the tests, such as `1/4`. */
  readonly shard?: string | undefined
}

export interface Results {
  readonly passed: number
  /** The title of each failed test, with the start of its error. */
  readonly failed: readonly string[]
  /** The full titles of the skipped tests. */
  readonly skipped: readonly string[]
  readonly durations?: Durations
}

export function runVitest(selection: Selection): Results {
  const path = "e2e/output/vitest.json"
  const options = ["run", "--reporter=default", "--reporter=json", `--outputFile.json=${path}`]
  return runSuite(selection, "vitest", options, path, (report: JsonTestResults) => ({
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
      .filter((title) => titlesIn(selection.tier).test(title)),
    durations: Object.fromEntries(
      report.testResults.map(({ name, startTime, endTime }) => [
        relative(".", name).replaceAll("\\", "/"),
        (endTime - startTime) / 1_000,
      ]),
    ),
  }))
}

export function runPlaywright(selection: Selection): Results {
  // Playwright fails if it finds no test.
  if (selection.files?.every((path) => !path.endsWith(".spec.ts"))) return { passed: 0, failed: [], skipped: [] }
  return runSuite(
    selection,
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
      durations: browserDurations(specsIn(suites)),
    }),
  )
}

const specsIn = (suites: readonly JSONReportSuite[] = []): readonly JSONReportSpec[] =>
  suites.flatMap((suite) => [...suite.specs, ...specsIn(suite.suites)])

/** Playwright's durations omit `beforeAll`, so a test counts until its worker starts the next one. */
function browserDurations(specs: readonly JSONReportSpec[]): Durations {
  const runs = specs
    .flatMap(({ file, tests }) => tests.flatMap(({ results }) => results.map((result) => ({ ...result, file }))))
    .toSorted((a, b) => Date.parse(a.startTime) - Date.parse(b.startTime))
  const seconds: Record<string, number> = {}
  for (const [index, { file, startTime, duration, parallelIndex }] of runs.entries()) {
    const next = runs.slice(index + 1).find((each) => each.parallelIndex === parallelIndex)
    const millis = next ? Date.parse(next.startTime) - Date.parse(startTime) : duration
    seconds[`e2e/${file}`] = (seconds[`e2e/${file}`] ?? 0) + millis / 1_000
  }
  return seconds
}

const failureText = (title: string, error = ""): string => [title, ...error.slice(0, 1_000).split("\n")].join("\n  ")

/**
 * Runs a test tool and reads its report. If the tool fails without a failed test, such as by not starting, that counts
 * as one failure.
 */
function runSuite<Report>(
  { tier, files, shard }: Selection,
  command: string,
  options: string[],
  reportPath: string,
  read: (report: Report) => Results,
): Results {
  rmSync(reportPath, { force: true })
  const listPath = "e2e/output/test-list.txt"
  if (files) writeFileSync(listPath, files.join("\n"))
  const { status } = spawnSync([command, ...options, ...(shard ? [`--shard=${shard}`] : [])].join(" "), {
    stdio: "inherit",
    // On Windows, npm installs tools as .cmd files, which only a shell can start.
    shell: true,
    env: {
      ...process.env,
      ORRERY_TEST_TIER: tier,
      ORRERY_TEST_LIST: files && listPath,
      PLAYWRIGHT_JSON_OUTPUT_FILE: reportPath,
    },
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
