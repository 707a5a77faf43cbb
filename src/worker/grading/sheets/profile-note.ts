/** The sheet's note on work that was graded on the default profile of an earlier release. */
export const profileNote = (profile: number): string =>
  `graded on cluster profile ${profile}, which an earlier version of Orrery gave to a file that names no profile`
