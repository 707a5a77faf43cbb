/** A later release adds fields, kinds of input, choices and functions, and raises the format's version or the profile. */
const newerSigns =
  /unknown field|undeclared reference|not a known input|must be one of|this release reads|^topology\.profile:/

/** Whether an error of `readSaved` means that a later release wrote the recording, and not that it is damaged. */
export const needsNewerRelease = (error: string): boolean => newerSigns.test(error)

/** An error of `readSaved`, as a grader reports it. */
export const withUpgradeAdvice = (error: string): string =>
  needsNewerRelease(error) ? `a recording needs a newer version of Orrery (${error}); grade with a later one` : error
