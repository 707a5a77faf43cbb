// Reads ORRERY_CALLS, such as "ads=optional,postgres://orders-db".
import { nearest } from "../../base/spelling.ts"
import { callKinds, type Caller, type StatedCall } from "./contract.ts"
import { parseAddress } from "./forms.ts"

export const callsVariable = "ORRERY_CALLS"

const entriesMax = 50
const lengthMax = 20_000
const login = /(?<=:\/\/)(?:(?!:\/\/)\S){0,200}@/g
const quotedLengthMax = 60

/** A host name is written in lower case, and has no underscore. */
const isVariableName = (name: string): boolean => /^[A-Z_][A-Z\d_]*$|^\w*_\w*$/.test(name)

/** Returns why the entry is wrong, if it is. */
function readEntry(entry: string, hasAddress: (variable: string) => boolean): StatedCall | string {
  const [name = "", given = "needed", ...others] = entry.split("=")
  const kind = callKinds.find((each) => each === given.toLowerCase())
  if (others.length > 0) return "an entry must be ADDRESS or ADDRESS=KIND, with commas between entries"
  if (!kind) {
    const meant = nearest(given, callKinds)
    return `the kind after "=" must be needed, optional, start, unused or outside${meant ? `, probably ${meant}` : ""}`
  }
  if (hasAddress(name)) return { name, kind }
  if (isVariableName(name)) return `the container has no variable ${name} with an address`
  const address = parseAddress(name)
  if (address && callKinds.some((each) => each === name)) return `a kind follows its address, as in db=${name}`
  return address ? { name, address, kind } : "an address must look like db, db:5432 or http://api:8080/cart"
}

/** A wrong entry is ignored, and the others count. */
export function readStatedCalls(
  text: string,
  hasAddress: (variable: string) => boolean,
): Pick<Caller, "stated" | "problems"> {
  // A login is not needed, and must not be quoted in an error.
  const plain = text.replaceAll(/\s+/g, " ").replaceAll(/ ?= ?/g, "=").slice(0, lengthMax).replaceAll(login, "")
  const entries = plain.split(/[ ,]+/).filter(Boolean)
  const stated: StatedCall[] = []
  const problems: string[] = []
  for (const entry of entries.slice(0, entriesMax)) {
    const read = readEntry(entry, hasAddress)
    const quoted = entry.replace(/.*@/, "").slice(0, quotedLengthMax)
    if (typeof read === "string") problems.push(`"${quoted}" in ${callsVariable} is ignored, because ${read}`)
    else stated.push(read)
  }
  if (entries.length > entriesMax)
    problems.push(`${callsVariable} can have ${entriesMax} entries, so the rest are ignored`)
  return { stated, problems }
}
