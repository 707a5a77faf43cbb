import { globSync } from "node:fs"
import { defineConfig, type TestUserConfig } from "vitest/config"
import { generate } from "./src/tooling/generate/generate.ts"
import { slowUnitTests } from "./src/tooling/slow-tests.ts"

generate()

const all = ["src/**/*.test.ts", "e2e/**/*.test.ts"]
/** Many-seed and other slow runs, for `npm run test:long`. */
const long = ["src/**/*.long.test.ts", "e2e/**/*.long.test.ts"]
/** One play of everything in the course, for `npm run test:content`. */
const content = ["{src,e2e}/**/*.content.test.ts"]
/** These files have long lists, which e2e/support/shard.ts divides so that no worker is left with one at the end. */
const sharded = ["e2e/course/{lessons,drills,task-bank,incidents}.content.test.ts"]
const shardCount = 4
/** Tests that run in `npm test`, and with more cases in `npm run test:long`. */
const scaled = ["src/**/*.property.test.ts", "src/cli/serve/load.test.ts"]
/** These tests of the page run whole clusters and change no module's state, so they can share the faster modules. */
const statelessPageTests = ["src/ui/instructor/builder/release.test.ts", "src/ui/learning/home/term.test.ts"]
/** These tests mock modules or change their state, so each file needs its own copies. */
const isolated = globSync(["src/ui/**/*.test.ts", "e2e/compat/engine-changes.test.ts", "e2e/options/options.test.ts"], {
  exclude: statelessPageTests,
}).map((path) => path.replaceAll("\\", "/"))

/**
 * Options for the tests that share their modules. Node loads the engine itself, once per worker, because Vite's module
 * runner makes every call across modules slower.
 */
const shared = { isolate: false, experimental: { viteModuleRunner: false, nodeLoader: false } }

const longOptions = { env: { ORRERY_TEST_LONG: "1" }, testTimeout: 1_800_000 }

function projectsOf(mode: string): TestUserConfig[] {
  if (mode === "content")
    return [
      { name: "content", include: content, exclude: sharded, ...shared },
      ...Array.from({ length: shardCount }, (_, index) => ({
        name: `shard ${index + 1}`,
        include: sharded,
        provide: { shard: { index, count: shardCount } },
        ...shared,
      })),
    ]
  if (mode === "long")
    return [
      {
        name: "long",
        include: [...long, ...scaled],
        exclude: isolated,
        ...shared,
        ...longOptions,
      },
      {
        name: "long, alone",
        include: ["src/ui/stage/diagram/layout/acceptance.test.ts", "src/ui/**/*.property.test.ts"],
        ...longOptions,
      },
    ]
  if (mode === "slow")
    return [
      { name: "shared", include: [...slowUnitTests], exclude: isolated, ...shared },
      { name: "alone", include: slowUnitTests.filter((path) => isolated.includes(path)) },
    ]
  const others = [...long, ...content, ...(mode === "quick" ? slowUnitTests : [])]
  return [
    { name: "shared", include: all, exclude: [...isolated, ...others], ...shared },
    { name: "alone", include: isolated, exclude: others },
  ]
}

export default defineConfig(({ mode }) => ({
  test: {
    environment: "node",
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
    projects: projectsOf(mode).map((test) => ({ extends: true, test })),
    // Generous, because a loaded two-core machine runs whole clusters slowly.
    testTimeout: 180_000,
    expect: { poll: { timeout: 30_000 } },
    hookTimeout: 180_000,
  },
}))
