/** The default for recordings, lessons and scenarios that specify no profile. */
export const firstProfile = 1

/** The profile of a new cluster. */
export const latestProfile = 6

/** The warning for the author of a lesson or scenario that specifies no profile. */
export const missingProfileWarning = `no profile is set, so this runs on profile ${firstProfile}, which has no RBAC, resource limits or cloud. Set profile: ${latestProfile} under cluster, or profile: ${firstProfile} to keep it as it is`
