import ipaddr from "ipaddr.js"

/**
 * Parses an IPv6 address (RFC 4291, no zone) into 16 bytes, and reports whether it is IPv4-mapped ("::ffff:1.2.3.4").
 * With `sloppy`, IPv4 octets with leading zeros are read as decimal.
 */
export function parseIpv6(
  text: string,
  sloppy: boolean,
): { readonly bytes: readonly number[]; readonly isMapped: boolean } | undefined {
  if (!text.includes(":") || text.includes("%")) return undefined
  const plain = sloppy ? text.replace(/\d{1,3}(\.\d{1,3}){3}$/, (tail) => tail.split(".").map(Number).join(".")) : text
  if (!ipaddr.IPv6.isValid(plain) || /(^|[:.])0\d+\./.test(plain)) return undefined
  const address = ipaddr.IPv6.parse(plain)
  return { bytes: address.toByteArray(), isMapped: address.isIPv4MappedAddress() }
}

/** The canonical text (RFC 5952). */
export const formatIpv6 = (bytes: readonly number[]): string => new ipaddr.IPv6([...bytes]).toRFC5952String()
