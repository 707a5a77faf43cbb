import { assert } from "./assert.ts"
import { formatIpv6, parseIpv6 } from "./ipv6.ts"
import { memoised } from "./memo.ts"

/** An IP address as a number, for CIDR arithmetic. */
export interface Address {
  readonly family: 4 | 6
  readonly value: bigint
}

export interface Cidr {
  readonly family: 4 | 6
  /** The address as written, including its host bits. */
  readonly address: bigint
  readonly prefix: number
}

const v4 = /^\d{1,3}(\.\d{1,3}){3}$/
const bitsOf = (family: 4 | 6): number => (family === 4 ? 32 : 128)
const fromBytes = (bytes: readonly number[]): bigint => bytes.reduce((value, byte) => (value << 8n) | BigInt(byte), 0n)

/**
 * Parses an IPv4 or IPv6 address (RFC 4291, no zone), or returns undefined. With `sloppy`, IPv4 octets with leading
 * zeros are read as decimal, as Kubernetes does for legacy fields. An IPv4-mapped address ("::ffff:1.2.3.4") counts as
 * IPv4.
 */
export const parseAddress = (text: string, sloppy = false): Address | undefined =>
  (sloppy ? readSloppily : readStrictly)(text)

const readStrictly = memoised((text) => readAddress(text, false))
const readSloppily = memoised((text) => readAddress(text, true))

function readAddress(text: string, sloppy: boolean): Address | undefined {
  if (v4.test(text)) {
    const parts = text.split(".")
    if (parts.some((part) => Number(part) > 255 || (!sloppy && part.length > 1 && part.startsWith("0"))))
      return undefined
    return { family: 4, value: fromBytes(parts.map(Number)) }
  }
  const read = text.includes(":") ? parseIpv6(text, sloppy) : undefined
  if (!read) return undefined
  const value = fromBytes(read.bytes)
  return read.isMapped ? { family: 4, value: value & 0xffff_ffffn } : { family: 6, value }
}

/** The canonical text (RFC 5952 for IPv6). */
export function formatAddress({ family, value }: Address): string {
  if (family === 6)
    return formatIpv6(Array.from({ length: 16 }, (_, i) => Number((value >> BigInt(120 - 8 * i)) & 255n)))
  const bits = Number(value)
  return `${bits >>> 24}.${(bits >>> 16) & 255}.${(bits >>> 8) & 255}.${bits & 255}`
}

/** Parses a CIDR such as "10.0.0.0/8". Returns undefined for invalid input. */
export function parseCidr(text: string, sloppy = false): Cidr | undefined {
  const slash = text.indexOf("/")
  const prefix = text.slice(slash + 1)
  const address = slash < 0 ? undefined : parseAddress(text.slice(0, slash), sloppy)
  if (!address || !(sloppy ? /^\d{1,3}$/ : /^(0|[1-9]\d{0,2})$/).test(prefix)) return undefined
  const mapped = address.family === 4 && text.includes(":")
  // For an IPv4-mapped address, Go's parser treats a prefix of up to 32 as an IPv4 prefix.
  const length = Number(prefix) - (mapped && Number(prefix) > 32 ? 96 : 0)
  if (length < 0 || length > bitsOf(address.family)) return undefined
  return { family: address.family, address: address.value, prefix: length }
}

export const formatCidr = ({ family, address, prefix }: Cidr): string =>
  `${formatAddress({ family, value: address })}/${prefix}`

/** How many addresses the block holds. */
export const sizeOf = ({ family, prefix }: Cidr): bigint => 1n << BigInt(bitsOf(family) - prefix)

/** The block with its host bits cleared. */
export const networkOf = (cidr: Cidr): Cidr => ({
  ...cidr,
  address: cidr.address - (cidr.address & (sizeOf(cidr) - 1n)),
})

/** The `index`-th address of the block, counted from its network address. */
export function addressAt(cidr: Cidr, index: number | bigint): Address {
  assert(BigInt(index) >= 0n && BigInt(index) < sizeOf(cidr), `address ${index} must be within ${formatCidr(cidr)}`)
  return { family: cidr.family, value: networkOf(cidr).address + BigInt(index) }
}

/** Whether a range in CIDR notation contains an address. False if either is invalid. */
export function coversAddress(cidr: string, address: string): boolean {
  const range = parseCidr(cidr)
  const own = range && parseCidr(`${address}/${range.prefix}`)
  return range !== undefined && own !== undefined && networkOf(own).address === networkOf(range).address
}
