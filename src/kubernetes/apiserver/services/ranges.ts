import {
  addressAt,
  formatAddress,
  networkOf,
  parseAddress,
  parseCidr,
  sizeOf,
  type Cidr,
} from "../../../core/base/cidr.ts"

// The ranges of cluster IPs and node ports. The low part of each, called the static band, is reserved for explicit
// requests until the rest is exhausted (KEP-3070, KEP-3668).

/** The default of `--service-cluster-ip-range`, from which Services get their cluster IPs. */
export const serviceCidr = "10.96.0.0/12"
/** The default of `--service-node-port-range`. */
export const nodePorts: { readonly base: number; readonly size: number } = Object.freeze({ base: 30_000, size: 2_768 })

/** The size of the static band of a port range. Upstream: portallocator's calculateRangeOffset. */
export const portOffset = (size: number): number => staticPart(size, 32, 128)

/** The size of the static band of a CIDR. Upstream: ipallocator's calculateRangeOffset. */
export const addressOffset = (cidr: Cidr): number =>
  staticPart(Math.min(Number(sizeOf(cidr)), Number.MAX_SAFE_INTEGER), 16, 256)

const staticMin = 16

function staticPart(size: number, step: number, max: number): number {
  return size <= staticMin ? 0 : Math.min(Math.max(staticMin, Math.floor(size / step)), max)
}

/**
 * Finds a free index below `size`, or returns undefined. The search starts at `offset + drawn`, where `drawn` is a
 * random number less than `size - offset`. The indexes below `offset` (the static band) are tried last.
 */
export function chooseFree(
  size: number,
  offset: number,
  drawn: number,
  isFree: (index: number) => boolean,
): number | undefined {
  const dynamic = size - offset
  for (let i = 0; i < dynamic; i++) {
    const index = offset + ((drawn + i) % dynamic)
    if (isFree(index)) return index
  }
  for (let index = 0; index < offset; index++) if (isFree(index)) return index
  return undefined
}

const defaultBlock = parseCidr(serviceCidr) as Cidr

/** Parses CIDR strings and keeps the IPv4 ones. */
export const blocksOf = (ranges: readonly string[]): readonly Cidr[] =>
  ranges
    .flatMap((range) => parseCidr(range) ?? [])
    .filter(({ family }) => family === 4)
    .map(networkOf)

/**
 * `size` is the number of a block's addresses that are available to Services: all but the first and the last. `offset`
 * is the size of its static band.
 */
export const addressesIn = (block = defaultBlock): { readonly size: number; readonly offset: number } => ({
  size: Math.max(0, Number(sizeOf(block)) - 2),
  offset: addressOffset(block),
})

/**
 * The address at an index, where index 0 is the block's second address. The index must be less than the size from
 * {@link addressesIn}, and -1 gives the network address.
 */
export const serviceAddress = (index: number, block = defaultBlock): string =>
  formatAddress(addressAt(block, index + 1))

/** Whether an address can be allocated to a Service. */
export function isServiceAddress(text: string, block: Cidr): boolean {
  const address = parseAddress(text)
  if (address?.family !== 4) return false
  const index = address.value - block.address
  return index > 0n && index < sizeOf(block) - 1n
}
