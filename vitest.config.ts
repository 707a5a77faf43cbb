import { matchesGlob } from "node:path"
import { defineConfig, type TestUserConfig } from "vitest/config"
import { shareCompileCache } from "./src/tooling/compile-cache.ts"
import { generate } from "./src/tooling/generate/generate.ts"
import { filesToRun } from "./src/tooling/test-files.ts"
import { currentTier, titlesIn } from "./src/tooling/test-tiers.ts"

shareCompileCache()
generate()

const files = filesToRun("{src,e2e}/**/*.test.{ts,tsx}")
const matching = (...globs: string[]): string[] => files.filter((path) => globs.some((glob) => matchesGlob(path, glob)))

/** These tests of the page run whole clusters and change no module's state, so they can share the faster modules. */
const statelessPageTests = ["src/ui/instructor/builder/release.test.ts", "src/ui/learning/home/term.test.ts"]
/** These tests mock modules, change their state or import components, so each file needs its own copies. */
const isolated = matching(
  "src/ui/**",
  "src/**/*.mocked.test.ts",
  "src/tooling/answers/causes.test.ts",
  "e2e/compat/engine-changes.test.ts",
  "e2e/options/options.test.ts",
).filter((path) => !statelessPageTests.includes(path))

/**
 * Options for the tests that share their modules. Node loads the engine itself, once per worker, because Vite's module
 * runner makes every call across modules slower.
 */
const shared = { isolate: false, experimental: { viteModuleRunner: false, nodeLoader: false } }

const sharedIn = (folder: string): string[] => matching(`${folder}/**`).filter((path) => !isolated.includes(path))

const longest = matching("e2e/course/{lessons,*-in-depth}.test.ts")

// Vitest starts projects in the order of their names. Starting the longest files first, and then the others in e2e/,
// leaves no core idle at the end.
const projects: TestUserConfig[] = [
  { name: "course", include: longest, ...shared },
  { name: "e2e", include: sharedIn("e2e").filter((path) => !longest.includes(path)), ...shared },
  { name: "src", include: sharedIn("src"), ...shared },
  { name: "unshared", include: isolated },
]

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
    projects: projects.map((test) => ({ extends: true, test })),
    // Generous, because a loaded two-core machine runs whole clusters slowly.
    testTimeout: currentTier === "long" ? 1_800_000 : 180_000,
    expect: { poll: { timeout: 30_000 } },
    hookTimeout: 180_000,
  },
})
