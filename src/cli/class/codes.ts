import { randomInt } from "node:crypto"

/** Crockford's Base32, which has no letters that look like digits. */
const alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

/** A random code that a person can type. Each character has five bits. */
export const randomCode = (length: number): string =>
  Array.from({ length }, () => alphabet[randomInt(alphabet.length)]).join("")
