// Reads ORRERY_CALLS, such as "ads=optional,postgres://orders-db".
import { isTypoOf, nearest } from "../../base/spelling.ts"
import { callKinds, type Address, type Caller, type CallKind, type StatedCall } from "./contract.ts"
import { parseAddress } from "./forms.ts"

export const callsVariable = "ORRERY_CALLS"

const entriesMax = 50
const lengthMax = 20_000
const login = /(?<=:\/\/)(?:(?!:\/\/)\S){0,200}@/g
const quotedLengthMax = 60

/** A host name is written in lower case, and has no underscore. */
const isVariableName = (name: string): boolean => /^[A-Z_][A-Z\d_]*$|^\w*_\w*$/.test(name)

/** A container's addresses. Unless `isComplete`, it may have others, from a ConfigMap or Secret that is not known. */
export interface GivenAddresses {
  readonly addresses: readonly Address[]
  readonly isComplete: boolean
}

/** Why an entry that matches none of the container's addresses cannot have been meant to add a call. */
function mismatchOf(
  { host, port }: NonNullable<StatedCall["address"]>,
  kind: CallKind,
  given: GivenAddresses,
): string | undefined {
  const nameIn = (text: string): string => text.replace(/\..*/, "")
  const same = given.addresses.filter((each) => each.host.split(".").includes(nameIn(host)))
  // An IP address may be that of the named Service.
  const isCertain = given.isComplete && !given.addresses.some((each) => /^\d/.test(each.host) && each.host !== host)
  if (!isCertain || same.some((each) => port === undefined || (each.port ?? port) === port)) return undefined
  const names = given.addresses.flatMap((each) => (each.isWord ? [] : nameIn(each.host)))
  const meant = kind === "needed" ? undefined : names.find((name) => isTypoOf(nameIn(host), name))
  if (meant !== undefined) return `the container has no such address, but it has ${meant}`
  return kind === "unused" || kind === "outside" ? "the container has no such address" : undefined
}

/** Returns why the entry is wrong, if it is. */
function readEntry(entry: string, own: GivenAddresses): StatedCall | string {
  const [name = "", given = "needed", ...others] = entry.split("=")
  const kind = callKinds.find((each) => each === given.toLowerCase())
  if (others.length > 0) return "an entry must be ADDRESS or ADDRESS=KIND, with commas between entries"
  if (!kind) {
    const meant = nearest(given, callKinds)
    return `the kind after "=" must be needed, optional, start, unused or outside${meant ? `, probably ${meant}` : ""}`
  }
  const isGiven = own.addresses.some(
    ({ origin, isWord }) => origin.type === "variable" && origin.name === name && (!isWord || isVariableName(name)),
  )
  if (isGiven || (isVariableName(name) && !own.isComplete)) return { name, kind }
  if (isVariableName(name)) return `the container has no variable ${name} with an address`
  const address = parseAddress(name)
  if (address && callKinds.some((each) => each === name)) return `a kind follows its address, as in db=${name}`
  if (!address) return "an address must look like db, db:5432 or http://api:8080/cart"
  return mismatchOf(address, kind, own) ?? { name, address, kind }
}

/** A wrong entry is ignored, and the others count. */
export function readStatedCalls(text: string, given: GivenAddresses): Pick<Caller, "stated" | "problems"> {
  // A login is not needed, and must not be quoted in an error.
  const plain = text.replaceAll(/\s+/g, " ").replaceAll(/ ?= ?/g, "=").slice(0, lengthMax).replaceAll(login, "")
  const entries = plain.split(/[ ,]+/).filter(Boolean)
  const stated: StatedCall[] = []
  const problems: string[] = []
  for (const entry of entries.slice(0, entriesMax)) {
    const read = readEntry(entry, given)
    const quoted = entry.replace(/.*@/, "").slice(0, quotedLengthMax)
    if (typeof read === "string") problems.push(`"${quoted}" in ${callsVariable} is ignored, because ${read}`)
    else stated.push(read)
  }
  if (entries.length > entriesMax)
    problems.push(`${callsVariable} can have ${entriesMax} entries, so the rest are ignored`)
  return { stated, problems }
}
