import { minutes } from "../../../core/base/time.ts"

/**
 * The limits of a recording: the inputs per branch (`inputsMax`), the total characters of text in a branch's inputs
 * (`textsMax`), and the characters of one command line (`lineMax`).
 */
export const inputsMax = 20_000
export const textsMax = 20_000_000
export const lineMax = 200_000
/** The maximum number of branches, including the first, and the maximum length of a branch name. */
export const branchesMax = 20
export const branchNameMax = 60
/** The maximum number of earlier engines that a recording names. */
export const earlierEnginesMax = 20
/** The maximum simulated duration of a recording: one week. Opening a recording replays all of it. */
export const durationMax = minutes(7 * 24 * 60)
/** The maximum size of a recording file, in characters. */
export const charactersMax = 50_000_000
/** The maximum number of moments, the lengths of their texts, and the number of choices in a prediction. */
export const momentLimits = {
  count: 100,
  name: 80,
  notes: 4_000,
  view: 8_000,
  question: 200,
  choice: 120,
  choices: 5,
  explanation: 300,
} as const
/** The maximum length of a student's name or code. */
export const studentMax = 100
