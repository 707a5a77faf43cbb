// Seeded samples of a test's few variants. For a long test with many cases, see src/dev/testing/sample-cases.ts.
import { currentTier, runsEveryCase, seed } from "../../src/tooling/test-tiers.ts"

export const isLongRun: boolean = currentTier === "long"

/**
 * One of the cases, unless every case was asked for. Consecutive seeds take consecutive cases.
 * Callers with the same cases pass different offsets, so that one run covers several.
 */
export function sample<Case>(cases: readonly Case[], offset = 0): readonly Case[] {
  return runsEveryCase ? cases : cases.filter((_, index) => index === (seed + offset) % cases.length)
}

/** For `count` different tests, of which the slow tier runs one and the long tier all: whether this one runs. */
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
  return sample(displays, offset)
}
