// A symbolic link is stored like a file, as a marker followed by its target.

/** No sequence of bytes is decoded to this character (see binary-text.ts), so no file's contents start with it. */
const marker = "\uf700"

/** The stored form of a link. */
export const linkText = (target: string): string => marker + target

/** The target of a stored link. Undefined for a regular file. */
export const linkTarget = (text: string | undefined): string | undefined =>
  text?.startsWith(marker) ? text.slice(marker.length) : undefined
