import type { FieldError } from "../field-error.ts"
import { invalid, required, tooLong } from "../field-error.ts"
import { byteLength, goQuote } from "../go-text.ts"
import { isLabel, isSubdomain, type Format } from "../names.ts"

const domainMax = 253
const nameMax = domainMax + 1 + domainMax + 63 + 1

/** Validates a signer name such as "example.com/signer". Upstream: core validation's ValidateSignerName. */
export function signerNameErrors(name: string, at: string): FieldError[] {
  if (!name) return [required(at)]
  const [domain = "", path = "", ...more] = name.split("/")
  if (!name.includes("/") || more.length)
    return [invalid(at, name, "must be a fully qualified domain and path of the form 'example.com/signer-name'")]
  return [
    ...(byteLength(domain) > domainMax ? [tooLong(at, domainMax)] : []),
    ...partErrors(domain, isLabel, at),
    ...(domain.includes(".")
      ? []
      : [invalid(at, domain, "should be a domain with at least two segments separated by dots")]),
    ...partErrors(path, isSubdomain, at),
    ...(byteLength(name) > nameMax ? [tooLong(at, nameMax)] : []),
  ]
}

/** The errors of the first invalid dot-separated part. */
function partErrors(text: string, format: Format, at: string): FieldError[] {
  const wrong = text.split(".").find((part) => format(part).length > 0)
  return wrong === undefined
    ? []
    : format(wrong).map((why) => invalid(at, text, `validating label ${goQuote(wrong)}: ${why}`))
}
