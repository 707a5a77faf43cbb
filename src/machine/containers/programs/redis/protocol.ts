// The messages between redis-cli and the server, and the quoting that both use.

export type RedisRequest = {
  readonly words: readonly string[]
  readonly database: number
  readonly password: string | null
}

/** A string, an integer, nil, a status, an error or a list. */
export type RedisReply =
  | string
  | number
  | null
  | { readonly status: string }
  | { readonly error: string }
  | readonly RedisReply[]

export const ok: RedisReply = { status: "OK" }
export const error = (text: string): RedisReply => ({ error: text })

export const isError = (reply: RedisReply): reply is { readonly error: string } =>
  typeof reply === "object" && reply !== null && "error" in reply

/** Splits a line of a configuration file or of the prompt into words. */
export const splitWords = (line: string): readonly string[] =>
  Array.from(line.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|\S+/g), ([word, double, single]) =>
    double === undefined ? (single ?? word) : double.replaceAll("\\n", "\n").replaceAll(/\\(.)/g, "$1"),
  )
