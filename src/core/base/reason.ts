/**
 * Why a user's action was rejected. `say` is the key of a message in the user interface's message catalogue, and
 * `about` holds that message's parameters.
 */
export interface Reason<MessageKey extends string = string> {
  readonly say: MessageKey
  readonly about: Readonly<Record<string, string | number>>
}

export const because = <const MessageKey extends string>(
  say: MessageKey,
  about: Reason["about"] = {},
): Reason<MessageKey> => ({
  say,
  about,
})

/** Formats a reason without the message catalogue, for errors shown to the author of a file. */
export const formatReason = ({ say, about }: Reason): string =>
  `action rejected: ${[say, ...Object.values(about)].join(" ")}`
