import { defineConfig } from "vitest/config"
import { generate } from "./src/tooling/generate/generate.ts"

generate()

const all = ["src/**/*.test.ts", "e2e/**/*.test.ts"]
/** Many-seed and other slow runs, for `npm run test:long`. */
const long = ["src/**/*.long.test.ts", "e2e/**/*.long.test.ts"]
/** Tests that run in both, with more cases in `npm run test:long`. */
const scaled = ["src/**/*.property.test.ts", "src/cli/serve/load.test.ts"]
/** These tests mock modules or change their state, so each file needs its own copies. */
const isolated = ["src/ui/**/*.test.ts", "e2e/compat/engine-changes.test.ts"]

/**
 * Options for the tests that share their modules. Node loads the engine itself, once per worker, because Vite's module
 * runner makes every call across modules slower.
 */
const shared = { isolate: false, experimental: { viteModuleRunner: false, nodeLoader: false } }

export default defineConfig(({ mode }) => ({
  test: {
    environment: "node",
    setupFiles: ["src/dev/testing/setup.ts"],
    coverage: {
      include: ["src/**/*.ts"],
      exclude: ["src/dev/**", "**/fixtures/**", "**/*.d.ts"],
      reporter: ["text-summary", "html"],
      reportsDirectory: "e2e/output/coverage",
    },
    // Use every core; the default leaves one idle.
    maxWorkers: "100%",
    projects:
      mode === "long"
        ? [
            {
              extends: true,
              test: {
                name: "long",
                include: [...long, ...scaled],
                exclude: isolated,
                ...shared,
                env: { ORRERY_TEST_LONG: "1" },
                testTimeout: 1_800_000,
              },
            },
          ]
        : [
            { extends: true, test: { name: "shared", include: all, exclude: [...isolated, ...long], ...shared } },
            { extends: true, test: { name: "alone", include: isolated, exclude: long } },
          ],
    // Generous, because a loaded two-core machine runs whole clusters slowly.
    testTimeout: 180_000,
    expect: { poll: { timeout: 30_000 } },
    hookTimeout: 180_000,
  },
}))
