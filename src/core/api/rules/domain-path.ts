import type { FieldError } from "../field-error.ts"
import { invalid, malformed, required } from "../field-error.ts"
import { isSubdomain, patternText } from "../names.ts"

const rest = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+"
const isRest = new RegExp(`^${rest}$`)

/** Validates a domain-prefixed path such as "acme.io/foo". Upstream: util/validation's IsDomainPrefixedPath. */
export function domainPath(field: string, value: string): FieldError[] {
  if (!value) return [required(field)]
  const slash = value.indexOf("/")
  const [domain, path] = [value.slice(0, slash), value.slice(slash + 1)]
  if (slash <= 0 || !path) return [invalid(field, value, 'must be a domain-prefixed path (such as "acme.io/foo")')]
  return [
    ...malformed(field, domain, isSubdomain),
    ...(isRest.test(path) ? [] : [invalid(field, path, patternText("Invalid path", rest))]),
  ]
}
