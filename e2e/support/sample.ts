// Seeded samples of a test's few variants. For a long test with many cases, see src/dev/testing/sample-cases.ts.
import { currentTier, runsEveryCase, seed } from "../../src/tooling/test-tiers.ts"

export const isLongRun: boolean = currentTier === "long"

const oneOf = <Case>(cases: readonly Case[], offset: number): readonly Case[] =>
  cases.filter((_, index) => index === (seed + offset) % cases.length)

/**
 * All cases in a long run, and otherwise one. Consecutive seeds take consecutive cases.
 * Callers with the same cases pass different offsets, so that one run covers several.
 */
export function sample<Case>(cases: readonly Case[], offset = 0): readonly Case[] {
  return isLongRun ? cases : oneOf(cases, offset)
}

/** Whether a {@link sample} of `count` cases includes the case with this index. For tests that share no body. */
export const isSampled = (index: number, count: number): boolean => isLongRun || index === seed % count

export const viewports = {
  desktop: { width: 1440, height: 900 },
  embed: { width: 700, height: 480 },
  phone: { width: 390, height: 844 },
}

export const colorSchemes = ["light", "dark"] as const

type Size = keyof typeof viewports

/** One of these viewports in one color scheme, unless every case was asked for. */
export function sampleDisplays(offset: number, sizes: readonly Size[] = ["desktop", "embed", "phone"]) {
  const displays = sizes.flatMap((size) =>
    colorSchemes.map((colorScheme) => ({
      name: `${size}-${colorScheme}`,
      size,
      viewport: viewports[size],
      colorScheme,
    })),
  )
  return runsEveryCase ? displays : oneOf(displays, offset)
}
