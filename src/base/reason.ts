/** Why an action was rejected. `say` is a key in the page's message catalogue, and `about` holds its parameters. */
export interface Reason<Say extends string = string> {
  readonly say: Say
  readonly about: Readonly<Record<string, string | number>>
}

export const because = <const Say extends string>(say: Say, about: Reason["about"] = {}): Reason<Say> => ({
  say,
  about,
})

/** Formats a reason without the message catalogue, for errors shown to the author of a file. */
export const inShort = ({ say, about }: Reason): string =>
  `action rejected: ${[say, ...Object.values(about)].join(" ")}`
