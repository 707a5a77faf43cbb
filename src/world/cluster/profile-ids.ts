/** The profile of recordings, links, drafts and imports that were stored without one. */
export const firstProfile = 1

/** The profile of a new cluster, and of a file that names none. */
export const latestProfile = 7

/** What a file that names no profile has run on in earlier releases. Up to 0.6.0, that was the first profile. */
export const earlierDefaultProfiles: readonly number[] = [firstProfile]

/**
 * The profile to write into a stored draft, import or link whose files name none, given the default that was stored
 * with it. Up to 0.6.0, none was stored. Undefined if the files get that profile anyway.
 */
export const profileToPin = (storedDefault = firstProfile): number | undefined =>
  storedDefault === latestProfile ? undefined : storedDefault
