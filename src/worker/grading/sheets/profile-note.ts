/** The sheet's note on work that was graded on the default profile of an earlier release. */
export const profileNote = (profile: number): string =>
  `graded on cluster profile ${profile}, which an earlier version of Orrery gave to a file that names no profile`

/** The flag on such work from this version. Old links and imports keep their profile, but a student can also choose it. */
export const profileFlag = (profile: number): string =>
  `recorded and graded on cluster profile ${profile}, although your file names none and now gets the latest; the student may have used an old link or import, or changed the profile`
