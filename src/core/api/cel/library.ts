import { formatAddress, networkOf, parseAddress, parseCidr, type Address, type Cidr } from "../../base/cidr.ts"
import {
  addQuantity,
  approximate,
  compareQuantity,
  parseQuantity,
  quantityOf,
  subtractQuantity,
  type Quantity,
} from "../../base/quantity.ts"
import { isLabel, isLabel1035, isLabelValue, isQualifiedName, isSubdomain, type Format } from "../names.ts"
import { hasFormat } from "../custom-resources/value-formats.ts"
import { isA, unwrap } from "../../cel/library/conversions.ts"
import { standardLibrary, type Library } from "../../cel/library/index.ts"
import { textOf, type LibraryFunction } from "../../cel/library/strings.ts"
import { listOf, NoValue, optionalOf, type Fields, type Url, type Value } from "../../cel/values.ts"
import { compareVersions, versions } from "./semver.ts"

/** Builds a pair of CEL functions: one parses a string as a type, and the other tests whether it can be parsed. */
const reader = <T>(
  read: (text: string) => T | undefined,
  make: (read: T) => Value,
  why: (text: string) => string,
): { readonly of: LibraryFunction; readonly is: LibraryFunction } => ({
  of([text]) {
    const found = read(textOf(text))
    if (found === undefined) throw new NoValue(why(textOf(text)))
    return make(found)
  },
  is: ([text]) => read(textOf(text)) !== undefined,
})

const quantities = reader(
  parseQuantity,
  (value) => ({ is: "quantity", value }),
  () => "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
)
const addresses = reader(
  (text) => (/^::ffff:.*\./i.test(text) ? undefined : parseAddress(text)),
  (value) => ({ is: "ip", value }),
  (text) =>
    `IP Address ${JSON.stringify(text)} parse error during conversion from string: ParseAddr(${JSON.stringify(text)}): unable to parse IP`,
)
const cidrs = reader(
  (text) => (/^::ffff:.*\./i.test(text) ? undefined : parseCidr(text)),
  (value) => ({ is: "cidr", value }),
  (text) =>
    `network address parse error during conversion from string: netip.ParsePrefix(${JSON.stringify(text)}): no '/'`,
)
const urls = reader(
  urlOf,
  (value) => ({ is: "url", value }),
  (text) => `URL parse error during conversion from string: parse ${JSON.stringify(text)}: invalid URI for request`,
)

/** Parses a URL like Go's request URI parser: it must start with a scheme or a slash. */
function urlOf(text: string): Url | undefined {
  const [, scheme = "", host = "", path = "", query = ""] =
    /^(?:([A-Za-z][A-Za-z\d+.-]*):)?(?:\/\/(?:[^/?@]*@)?([^/?]*))?([^?]*)(?:\?([^]*))?$/.exec(
      text.replace(/#.*/s, ""),
    ) ?? []
  const isWhole = path.startsWith("/") || (path === "" && host !== "") || scheme !== ""
  return isWhole && /^(?:\[[\da-fA-F:.%]+\]|[^:[\]\s]*)(?::\d*)?$/.test(host) && !/\p{Cc}/u.test(text)
    ? { scheme: scheme.toLowerCase(), host, path: path.startsWith("/") ? path : "", query }
    : undefined
}

const encoded = (path: string): string =>
  path.replaceAll(/[^\w.~!$&'()*+,;=:@/%-]/gu, (character) =>
    /\p{Surrogate}/u.test(character) ? "%EF%BF%BD" : encodeURIComponent(character),
  )

function decoded(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll("+", " "))
  } catch {
    return text
  }
}

function valuesOf({ query }: Url): Fields {
  const values = new Map<string, readonly Value[]>()
  for (const pair of query.split("&").filter(Boolean)) {
    const [name = "", ...rest] = pair.split("=")
    values.set(decoded(name), [...(values.get(decoded(name)) ?? []), decoded(rest.join("="))])
  }
  return new Map([...values].map(([name, all]) => [name, listOf(all)]))
}

const ofUrl =
  (pick: (url: Url) => Value): LibraryFunction =>
  ([url]) =>
    pick(unwrap(url, "url"))

const first = ({ family, value }: Address, bits: number): bigint => value >> BigInt((family === 4 ? 32 : 128) - bits)
const isIn = (address: Address, four: string, six: string): boolean =>
  contains(parseCidr(address.family === 4 ? four : six) as Cidr, address)
const contains = (cidr: Cidr, address: Address): boolean =>
  cidr.family === address.family &&
  first(address, cidr.prefix) === first({ family: cidr.family, value: cidr.address }, cidr.prefix)
const ofAddress =
  (predicate: (address: Address) => boolean): LibraryFunction =>
  ([ip]) =>
    predicate(unwrap(ip, "ip"))
const addressOf = (value: Value | undefined): Address =>
  unwrap(typeof value === "string" ? addresses.of([value], () => {}) : value, "ip")
const cidrOf = (value: Value | undefined): Cidr =>
  unwrap(typeof value === "string" ? cidrs.of([value], () => {}) : value, "cidr")
const isMulticast = (address: Address): boolean => isIn(address, "224.0.0.0/4", "ff00::/8")
const isLinkLocal = (address: Address): boolean => isIn(address, "169.254.0.0/16", "fe80::/10")
const isLoopback = (address: Address): boolean => isIn(address, "127.0.0.0/8", "::1/128")

const compared =
  (predicate: (order: number) => Value): LibraryFunction =>
  ([a, b]) =>
    predicate(
      isA(a, "semver")
        ? compareVersions(a.value, unwrap(b, "semver"))
        : compareQuantity(unwrap(a, "quantity"), unwrap(b, "quantity")),
    )
const summed =
  (sum: (a: Quantity, b: Quantity) => Quantity): LibraryFunction =>
  ([a, b]) => ({
    is: "quantity",
    value: sum(unwrap(a, "quantity"), typeof b === "bigint" ? quantityOf(b) : unwrap(b, "quantity")),
  })
const isWhole = ({ nanos }: Quantity): boolean =>
  nanos % 1_000_000_000n === 0n && BigInt.asIntN(64, nanos / 1_000_000_000n) === nanos / 1_000_000_000n

const numberOf =
  (place: 0 | 1 | 2): LibraryFunction =>
  ([version]) =>
    unwrap(version, "semver").numbers[place]

/** Adapts a name format to validate a prefix such as `generateName`, which may end in a dash. */
const prefixFormat =
  (format: Format): Format =>
  (text) =>
    format(text.replace(/-$/, "a"))
const plain =
  (name: string, why: string): Format =>
  (text) =>
    hasFormat(text, name) ? [] : [why]
const formats: Readonly<Record<string, Format>> = {
  dns1123Label: isLabel,
  dns1123Subdomain: isSubdomain,
  dns1035Label: isLabel1035,
  dns1123LabelPrefix: prefixFormat(isLabel),
  dns1123SubdomainPrefix: prefixFormat(isSubdomain),
  dns1035LabelPrefix: prefixFormat(isLabel1035),
  qualifiedName: isQualifiedName,
  labelValue: isLabelValue,
  uri: (text) => (urlOf(text) ? [] : ["invalid URI"]),
  uuid: plain("uuid", "does not match the UUID format"),
  byte: plain("byte", "invalid base64"),
  date: plain("date", "invalid date"),
  datetime: plain("datetime", "invalid datetime"),
}

/**
 * Kubernetes' CEL libraries for URLs, addresses, quantities, versions and formats.
 * https://kubernetes.io/docs/reference/using-api/cel/#cel-options-language-features-and-libraries
 */
export const kubernetesLibrary: Library = {
  ...standardLibrary,
  url: urls.of,
  isURL: urls.is,
  getScheme: ofUrl(({ scheme }) => scheme),
  getHost: ofUrl(({ host }) => host),
  getHostname: ofUrl(({ host }) => host.replace(/:\d*$/, "").replace(/^\[(.*)\]$/, "$1")),
  getPort: ofUrl(({ host }) => /:(\d*)$/.exec(host)?.[1] ?? ""),
  getEscapedPath: ofUrl(({ path }) => encoded(path)),
  getQuery: ofUrl(valuesOf),
  isIP: addresses.is,
  ip: (args, spend) =>
    typeof args[0] === "string"
      ? addresses.of(args, spend)
      : { is: "ip", value: { family: unwrap(args[0], "cidr").family, value: unwrap(args[0], "cidr").address } },
  "ip.isCanonical": ([text]) => formatAddress(addressOf(text)) === text,
  family: ([ip]) => BigInt(unwrap(ip, "ip").family),
  isUnspecified: ofAddress(({ value }) => value === 0n),
  isLoopback: ofAddress(isLoopback),
  isLinkLocalMulticast: ofAddress((ip) => isIn(ip, "224.0.0.0/24", "ff02::/16")),
  isLinkLocalUnicast: ofAddress(isLinkLocal),
  isGlobalUnicast: ofAddress(
    (ip) =>
      ip.value !== 0n &&
      !isLoopback(ip) &&
      !isMulticast(ip) &&
      !isLinkLocal(ip) &&
      formatAddress(ip) !== "255.255.255.255",
  ),
  isCIDR: cidrs.is,
  cidr: cidrs.of,
  containsIP: ([cidr, ip]) => contains(unwrap(cidr, "cidr"), addressOf(ip)),
  containsCIDR([cidr, other]) {
    const [outer, inner] = [unwrap(cidr, "cidr"), cidrOf(other)]
    return inner.prefix >= outer.prefix && contains(outer, { family: inner.family, value: inner.address })
  },
  masked: ([cidr]) => ({ is: "cidr", value: networkOf(unwrap(cidr, "cidr")) }),
  prefixLength: ([cidr]) => BigInt(unwrap(cidr, "cidr").prefix),
  quantity: quantities.of,
  isQuantity: quantities.is,
  isInteger: ([amount]) => isWhole(unwrap(amount, "quantity")),
  asApproximateFloat: ([amount]) => approximate(unwrap(amount, "quantity")),
  asInteger([amount]) {
    if (!isWhole(unwrap(amount, "quantity"))) throw new NoValue("cannot convert value to integer")
    return unwrap(amount, "quantity").nanos / 1_000_000_000n
  },
  sign: ([amount]) => BigInt(compareQuantity(unwrap(amount, "quantity"), quantityOf(0))),
  compareTo: compared(BigInt),
  isLessThan: compared((order) => order < 0),
  isGreaterThan: compared((order) => order > 0),
  add: summed(addQuantity),
  sub: summed(subtractQuantity),
  ...versions,
  major: numberOf(0),
  minor: numberOf(1),
  patch: numberOf(2),
  ...Object.fromEntries(
    Object.keys(formats).map((name) => [`format.${name}`, (): Value => ({ is: "format", value: name })]),
  ),
  "format.named": ([name]) =>
    optionalOf(Object.hasOwn(formats, textOf(name)) ? { is: "format", value: textOf(name) } : undefined),
  validate([format, text]) {
    const reasons = formats[unwrap(format, "format")]?.(textOf(text)) ?? []
    return optionalOf(reasons.length > 0 ? listOf(reasons) : undefined)
  },
}
