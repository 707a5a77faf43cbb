// Decides which tests a run includes. The tag `@slow` or `@long` at the end of a title puts a test in that tier, and a
// comment with the tag on the first line does so for a whole file. Tests without a tag are quick.
import { globSync, readFileSync } from "node:fs"

/** For `npm test`, `npm test -- --all` and `npm run test:long`. A run of one tier includes the earlier ones. */
const tiers = ["quick", "slow", "long"] as const

export type Tier = (typeof tiers)[number]

function tierNamed(name: string, source: string): Tier {
  const tier = tiers.find((each) => each === name)
  if (!tier) throw new Error(`${source} names the tier "${name}". Use one of: ${tiers.join(", ")}.`)
  return tier
}

// An npm script has no portable way to set a variable, so its name chooses the tier.
const defaultTier: Tier = process.env["npm_lifecycle_event"]?.startsWith("test:long") ? "long" : "slow"

export const currentTier: Tier = tierNamed(process.env["ORRERY_TEST_TIER"] ?? defaultTier, "ORRERY_TEST_TIER")

/** The seed of property tests and samples. */
export const seed: number = Number(process.env["ORRERY_TEST_SEED"] ?? 1)
if (!Number.isInteger(seed) || seed < 1) throw new Error("ORRERY_TEST_SEED must be a positive whole number.")

/** Whether the arguments of Vitest or Playwright select tests by their title. */
export const hasTitleFilter = (args: readonly string[]): boolean =>
  args.some((arg) => /^(-t|--testNamePattern|--test-name-pattern|-g|--grep)(=|$)/.test(arg))

// A case that is asked for by name must exist, whatever the seed. Workers inherit the variable, but not the arguments.
if (hasTitleFilter(process.argv)) process.env["ORRERY_TEST_EVERY_CASE"] ??= "1"

/** Whether long tests that repeat one check take all their cases, instead of a sample. */
export const runsEveryCase: boolean = currentTier === "long" && process.env["ORRERY_TEST_EVERY_CASE"] === "1"

const tiersAfter = (tier: Tier): readonly Tier[] => tiers.slice(tiers.indexOf(tier) + 1)

function tierOfFile(path: string): Tier {
  const tag = /^\/\/ @(\w+)\s/.exec(readFileSync(path, "utf8"))?.[1]
  return tierNamed(tag ?? "quick", path)
}

/** The files that match a glob and that a run of the tier loads. The paths have forward slashes on every system. */
export const filesIn = (tier: Tier, glob: string): string[] =>
  globSync(glob, { exclude: ["e2e/output", "**/node_modules"] })
    .filter((path) => !tiersAfter(tier).includes(tierOfFile(path)))
    .map((path) => path.replaceAll("\\", "/"))

export const testFiles = "{src,e2e}/**/*.{test,spec}.{ts,tsx}"

export const filesWithSlowTests = (glob: string = testFiles): string[] =>
  filesIn("slow", glob).filter((path) => / @slow\b/.test(readFileSync(path, "utf8")))

/** The files that this run loads. `npm test -- --sample` narrows them to a list, which is too long for a command line. */
export function filesToRun(glob: string): string[] {
  const files = filesIn(currentTier, glob)
  const listPath = process.env["ORRERY_TEST_LIST"]
  if (!listPath) return files
  const listed = new Set(readFileSync(listPath, "utf8").split("\n"))
  return files.filter((path) => listed.has(path))
}

/** Matches the full titles of the tests that a run of the tier includes. */
export function titlesIn(tier: Tier): RegExp {
  const withoutLaterTags = tiersAfter(tier).map((later) => `(?!.* @${later}\\b)`)
  return new RegExp(`^${withoutLaterTags.join("")}`, "s")
}
