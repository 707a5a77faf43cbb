// What the launch page of a SCORM package offers the frame inside it. Both have the origin of the LMS's content.

/** How far the student is with an assignment. */
export interface Standing {
  readonly points: number
  readonly pointsMax: number
  /** Undefined until the attempt has ended. */
  readonly passed?: boolean | undefined
}

export interface PackageHost {
  /** The id of the page's assignment. */
  readonly assignment: string
  /** The student's name in the LMS. */
  readonly student: string
  /** The factor of a package that was built with extra time, or 1. */
  readonly timeFactor: number
  /** One of the states that were last passed to `suspend`, in this visit or an earlier one, or "". */
  suspended(): string
  report(standing: Standing): void
  /** Stores the state of the attempt. `states` are ASCII texts of decreasing completeness and size. */
  suspend(states: readonly string[]): void
}

/** The window of a launch page. */
export interface LaunchWindow {
  orreryPackage?: PackageHost
}
