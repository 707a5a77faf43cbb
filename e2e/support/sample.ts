// Repeated cases run as a seeded sample in the quick and slow tiers, and in full in `npm run test:long`.
import { currentTier } from "../../src/tooling/test-tiers.ts"

export const isLongRun: boolean = currentTier === "long"

export const seed: number = Math.abs(Number(process.env["ORRERY_TEST_SEED"] ?? 1))

/**
 * All cases in a long run, and otherwise one. Consecutive seeds take consecutive cases.
 * Callers with the same cases pass different offsets, so that one run covers several.
 */
export function sample<Case>(cases: readonly Case[], offset = 0): readonly Case[] {
  return isLongRun ? cases : cases.filter((_, index) => index === (seed + offset) % cases.length)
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

/** A {@link sample} of these viewports in both color schemes. */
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
