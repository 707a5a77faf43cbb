/** Blue, green and purple. A fourth version is blue again, by when the first has usually gone. */
export const versionColourCount = 3

/** The colour of a workload's version, by the order in which its versions appeared, from 0. */
export const versionColour = (index: number): string => `var(--identity-${index % versionColourCount})`
