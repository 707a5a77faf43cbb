import { isLabel1035, type Format } from "../names.ts"

/** Wraps a format so that it joins all of its reasons into one. */
export const joinReasons =
  (format: Format): Format =>
  (value) => {
    const reasons = format(value)
    return reasons.length ? [reasons.join(",")] : []
  }

/** A kind name is a DNS label that may have capital letters. */
export const isKindName: Format = (name) =>
  joinReasons(isLabel1035)(name.toLowerCase()).map((why) => `may have mixed case, but should otherwise match: ${why}`)

/** The format of the `message` that is shown when a CEL expression fails: empty, or a single line. */
export const isMessage: Format = (text) => {
  if (text && !text.trim()) return ["must be non-empty if specified"]
  return /[\n\r]/.test(text.trim()) ? ["must not contain line breaks"] : []
}
