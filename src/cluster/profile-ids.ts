/** The profile of recordings, lessons and scenarios that name none. */
export const firstProfile = 1

/** The profile of a new cluster. */
export const latestProfile = 3

/** For the author of a lesson or scenario that names no profile. */
export const missingProfileWarning = `no profile is set, so this runs on the first release's cluster, without RBAC, resource limits or the cloud. Set profile: ${latestProfile}, or profile: ${firstProfile} to keep that cluster`
