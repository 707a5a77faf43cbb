// The value of ORRERY_CALLS after an edit of the map's arrows.
import type { CallKind, CallSource } from "../../../../worker/protocol/map.ts"

const nameOf = (entry: string): string => entry.replace(/=.*/, "")

/** Every other entry stays as it was written, even a wrong one. Without a `kind`, the call's entries are removed. */
export function withCall(
  value: string,
  { address, entries }: Pick<CallSource, "address" | "entries">,
  kind: CallKind | undefined,
): string {
  const all = value
    .replaceAll(/\s*=\s*/g, "=")
    .split(/[\s,]+/)
    .filter(Boolean)
  const isOwn = (entry: string): boolean => [address, ...entries].includes(nameOf(entry).replace(/(?<=:\/\/).*@/, ""))
  // An earlier entry may have a protocol or a path.
  const name = nameOf(all.find(isOwn) ?? entries[0] ?? address)
  const entry = kind === undefined ? [] : kind === "needed" ? name : `${name}=${kind}`
  const position = all.some(isOwn) ? all.findIndex(isOwn) : all.length
  return [...all.slice(0, position), entry, ...all.slice(position).filter((each) => !isOwn(each))].flat().join(",")
}
