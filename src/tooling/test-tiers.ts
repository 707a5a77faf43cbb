// Decides which tests a run includes. The tag `@medium`, `@slow` or `@long` at the end of a title puts a test in that
// tier. Tests without a tag are quick.

/** A run of one tier includes the earlier ones. */
const tiers = ["quick", "medium", "slow", "long"] as const

export type Tier = (typeof tiers)[number]

export function tierNamed(name: string, source: string): Tier {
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

/** Matches the full titles of the tests that a run of the tier includes. */
export function titlesIn(tier: Tier): RegExp {
  const withoutLaterTags = tiers.slice(tiers.indexOf(tier) + 1).map((later) => `(?!.* @${later}\\b)`)
  return new RegExp(`^${withoutLaterTags.join("")}`, "s")
}
