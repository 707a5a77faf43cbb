export const singleQuoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`

/** Quotes words so that a shell parses them back unchanged. */
export const quoted = (words: readonly string[]): string =>
  words.map((word) => (/^[\w./:@%+=,-]+$/.test(word) ? word : singleQuoted(word))).join(" ")
