import { readFileSync } from "node:fs"
import { relative } from "node:path"
import { defineConfig, type TestUserConfig } from "vitest/config"
import { BaseSequencer, type TestSpecification } from "vitest/node"
import durations from "./config/test-durations.json" with { type: "json" }
import { shareCompileCache } from "./src/tooling/compile-cache.ts"
import { generate } from "./src/tooling/generate/generate.ts"
import { filesToRun } from "./src/tooling/test-files.ts"
import { secondsOf } from "./src/tooling/test-sample.ts"
import { currentTier, titlesIn } from "./src/tooling/test-tiers.ts"

shareCompileCache()
generate()

const nodeLoadsEverything = { viteModuleRunner: false }
const nodeLoadsEngine = {
  deps: { external: [/\/src\/(core|machine|kubernetes|commands|world|teaching|worker)\/.*\.ts$/] },
}

/**
 * Node loads the engine itself, because Vite would transform it and make every call across modules slower. Vite loads
 * only the page, which has JSX. The files of a project that is not isolated share one process for each core, with its
 * engine and its booted clusters.
 */
const projects = {
  engine: { isolate: false, experimental: { ...nodeLoadsEverything, nodeLoader: false } },
  "engine-isolated": { experimental: nodeLoadsEverything },
  page: { isolate: false, server: nodeLoadsEngine, setupFiles: ["src/dev/page-testing/fresh-modules.ts"] },
  "page-isolated": { server: nodeLoadsEngine },
} satisfies Record<string, TestUserConfig>

function projectOf(path: string): keyof typeof projects {
  const source = readFileSync(path, "utf8")
  const subject =
    path.startsWith("src/ui/") || /import.*(\.tsx"|\/diagram\/fixtures\/)/.test(source) ? "page" : "engine"
  const changesProcess = /\bvi\.(mock|doMock|stubGlobal)\(|@vitest-environment|\/fake-browser\.ts"/.test(source)
  return changesProcess ? `${subject}-isolated` : subject
}

const files: Partial<Record<string, string[]>> = Object.groupBy(filesToRun("{src,e2e}/**/*.test.{ts,tsx}"), projectOf)

/**
 * Starts a project's longest files first, so that no core is idle at the end. The others keep the order of their paths,
 * because neighbours often use the same booted cluster.
 */
class LongestFirst extends BaseSequencer {
  override sort(specifications: TestSpecification[]): Promise<TestSpecification[]> {
    const minutesOf = ({ moduleId }: TestSpecification): number =>
      Math.round(secondsOf(relative(".", moduleId).replaceAll("\\", "/"), durations) / 60)
    return Promise.resolve(
      specifications.toSorted(
        (a, b) =>
          a.project.name.localeCompare(b.project.name) ||
          minutesOf(b) - minutesOf(a) ||
          a.moduleId.localeCompare(b.moduleId),
      ),
    )
  }
}

export default defineConfig({
  test: {
    environment: "node",
    testNamePattern: titlesIn(currentTier),
    // Node's own localStorage warns when a module of the page looks for the browser's.
    execArgv: ["--no-experimental-webstorage"],
    hideSkippedTests: true,
    setupFiles: ["src/dev/testing/setup.ts"],
    coverage: {
      include: ["src/**/*.ts"],
      exclude: ["src/dev/**", "**/fixtures/**", "**/*.d.ts"],
      reporter: ["text-summary", "html"],
      reportsDirectory: "e2e/output/coverage",
    },
    // Use every core; the default leaves one idle.
    maxWorkers: "100%",
    sequence: { sequencer: LongestFirst },
    projects: Object.entries(projects).map(([name, options]) => ({
      extends: true,
      test: { name, include: files[name] ?? [], ...options },
    })),
    // Generous, because a loaded two-core machine runs whole clusters slowly.
    testTimeout: currentTier === "long" ? 1_800_000 : 180_000,
    expect: { poll: { timeout: 30_000 } },
    hookTimeout: 180_000,
  },
})
