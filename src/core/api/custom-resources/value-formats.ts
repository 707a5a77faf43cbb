import { parseAddress, parseCidr } from "../../base/cidr.ts"
import { parseInstant } from "../../base/instant.ts"
import { isLabel, isSubdomain } from "../names.ts"
import type { Schema } from "./structural-schema.ts"

type Format = (text: string) => boolean

const like =
  (pattern: RegExp): Format =>
  (text) =>
    pattern.test(text)
const digitsOf = (text: string): readonly number[] => Array.from(text.replaceAll(/\D/g, ""), Number)

const isDate: Format = (text) => /^\d{4}-\d\d-\d\d$/.test(text) && parseInstant(`${text}T00:00:00Z`) !== undefined

/**
 * Whether a text is a hostname: either labels followed by a top-level domain of letters only, or a single label in
 * which only the second character may be a dash.
 */
const isHostName: Format = (text) => {
  const labels = text.split(".")
  const last = labels.pop() ?? ""
  const areLabels = labels.every(
    (label) => label.length <= 63 && /^[\p{S}\p{L}\d](?:[-\p{S}\p{L}\d]*[\p{S}\p{L}\d])?$/u.test(label),
  )
  return (
    areLabels &&
    text.length <= 255 &&
    (labels.length > 0 ? /^\p{L}{2,63}$/u : /^[\p{S}\p{L}\d]-?[\p{S}\p{L}\d]{0,62}$/u).test(last)
  )
}

const isIsbn10: Format = (text) => {
  const plain = text.replaceAll(/[\s-]/g, "")
  return (
    /^\d{9}[\dX]$/.test(plain) &&
    Array.from(plain).reduce((sum, digit, i) => sum + (10 - i) * (digit === "X" ? 10 : Number(digit)), 0) % 11 === 0
  )
}
const isIsbn13: Format = (text) =>
  /^\d{13}$/.test(text.replaceAll(/[\s-]/g, "")) &&
  digitsOf(text).reduce((sum, digit, i) => sum + digit * (i % 2 === 0 ? 1 : 3), 0) % 10 === 0

/**
 * Whether a text is a credit card number: it must have a known issuer's prefix and length, and a valid Luhn checksum.
 */
const isCreditCard: Format = (text) => {
  const digits = digitsOf(text).toReversed()
  const doubled = digits.map((digit, i) => (i % 2 === 0 ? digit : digit > 4 ? digit * 2 - 9 : digit * 2))
  return (
    /^(?:4\d{12}(?:\d{3})?|5[1-5]\d{14}|6(?:011|5\d\d)\d{12}|3[47]\d{13}|3(?:0[0-5]|[68]\d)\d{11}|(?:2131|1800|35\d{3})\d{11})$/.test(
      text.replaceAll(/\D/g, ""),
    ) && doubled.reduce((sum, digit) => sum + digit, 0) % 10 === 0
  )
}

const isDateTime: Format = (text) => {
  const [date = "", time = ""] = text.toLowerCase().split("t")
  const [, hour = "99", minute = "", second = ""] =
    /^(\d\d):(\d\d):(\d\d)(?:.\d+)?(?:z|[+-]\d\d:\d\d)$/.exec(time) ?? []
  return isDate(date) && hour <= "23" && minute <= "59" && second <= "59"
}

/**
 * The string formats that are validated. Others are ignored with a warning. Upstream: apiextensions'
 * supportedVersionedFormats, with kube-openapi's strfmt.
 */
const formats: Readonly<Record<string, Format>> = {
  bsonobjectid: like(/^[\da-f]{24}$/i),
  byte: like(/^(?:[A-Za-z\d+/]{4})*(?:[A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?$/),
  cidr: (text) => parseCidr(text, true) !== undefined,
  creditcard: isCreditCard,
  date: isDate,
  datetime: isDateTime,
  duration: like(
    /^[+-]?(?:0|(?:(?:\d+(?:\.\d*)?|\.\d+)(?:ns|us|µs|μs|ms|s|m|h))+)$|\d\s*(?:ns|us|µs|ms|s|m|h|d|w|nano|micro|milli|sec|min|hr|hour|day|wk|week)/i,
  ),
  email: like(/^(?:[^<>@\s][^<>@]*\s<[^\s<>@]+@[^\s<>@]+>|<?[^\s<>@]+@[^\s<>@]+>?)$/),
  hexcolor: like(/^#?(?:[\da-f]{3}|[\da-f]{6})$/i),
  hostname: isHostName,
  ipv4: (text) => text.includes(".") && parseAddress(text, true) !== undefined,
  ipv6: (text) => text.includes(":") && parseAddress(text, true) !== undefined,
  isbn: (text) => isIsbn10(text) || isIsbn13(text),
  isbn10: isIsbn10,
  isbn13: isIsbn13,
  k8slongname: (text) => isSubdomain(text).length === 0,
  k8sshortname: (text) => isLabel(text).length === 0,
  mac: like(
    /^(?:[\da-f]{2}([:-])(?:[\da-f]{2}\1){4}(?:[\da-f]{2}\1){0,2}[\da-f]{2}|(?:[\da-f]{4}\.){2,3}[\da-f]{4})$/i,
  ),
  password: () => true,
  rgbcolor: like(/^rgb\(\s*(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)\s*,\s*){2}(?:25[0-5]|2[0-4]\d|1?\d?\d)\s*\)$/),
  ssn: like(/^\d{3}[- ]?\d{2}[- ]?\d{4}$/),
  uri: like(/^(?:\/|[A-Za-z][A-Za-z\d+.-]*:)[^\s\p{Cc}]*$/u),
  uuid: like(/^[\da-f]{8}-?(?:[\da-f]{4}-?){3}[\da-f]{12}$/i),
  uuid3: like(/^[\da-f]{8}-?[\da-f]{4}-?3[\da-f]{3}-?[\da-f]{4}-?[\da-f]{12}$/i),
  uuid4: like(/^[\da-f]{8}-?[\da-f]{4}-?4[\da-f]{3}-?[89ab][\da-f]{3}-?[\da-f]{12}$/i),
  uuid5: like(/^[\da-f]{8}-?[\da-f]{4}-?5[\da-f]{3}-?[89ab][\da-f]{3}-?[\da-f]{12}$/i),
}

const ofNumbers: Readonly<Record<string, readonly string[]>> = {
  integer: ["int32", "int64"],
  number: ["float", "double"],
}

/** The format of a schema if it is supported for the schema's type, and otherwise "". */
export function knownFormat({ type = "", format = "" }: Pick<Schema, "type" | "format">): string {
  const isKnown =
    type === "" || type === "string"
      ? Object.hasOwn(formats, plainName(format))
      : Object.hasOwn(ofNumbers, type) && ofNumbers[type]?.includes(format)
  return isKnown ? format : ""
}

/** Whether a string has the format. An unknown format accepts every string. */
export const hasFormat = (text: string, format: string): boolean => formats[plainName(format)]?.(text) ?? true

const plainName = (format: string): string => format.replaceAll("-", "")
