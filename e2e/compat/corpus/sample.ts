import fc from "fast-check"

/** Drawn with the seed of the property tests, ORRERY_TEST_SEED. */
export const sample = (names: readonly string[], size: number): string[] =>
  fc.sample(fc.noBias(fc.subarray([...names], { minLength: size, maxLength: size })), 1).flat()
