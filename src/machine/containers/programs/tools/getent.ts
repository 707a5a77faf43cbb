import { parseAddress } from "../../../../core/base/cidr.ts"
import type { DnsResponse } from "../../../net/resolver.ts"
import { hasMusl } from "../userland.ts"
import { fail, lookUp, print, withFiles, type Running, type Tool } from "./tool.ts"

const notFound = 2

/**
 * Alpine's getent asks for IPv6 addresses, and then for IPv4 addresses. One simulated lookup asks for both, so the second
 * is needed only if the first got no response.
 */
function* resolve(name: string, isMusl: boolean): Running<DnsResponse | undefined> {
  const reply = yield* lookUp(name, undefined)
  return (reply || !isMusl ? reply : yield* lookUp(name, undefined))?.answer
}

/** `getent hosts NAME` looks a name up as programs do: in /etc/hosts, then in DNS. */
export const getent: Tool = function* ({ args: [database, name, ...more], process }) {
  if (database !== "hosts" || name === undefined || more.length > 0 || parseAddress(name))
    return yield* fail("getent: anything but `getent hosts NAME` is not simulated")
  const text = yield* withFiles((files) => files.read("/etc/hosts") ?? "")
  const entries = text.split("\n").map((line) => line.replace(/#.*/, "").trim().split(/\s+/))
  const local = entries.find(([, ...names]) => names.includes(name))
  const answer = local ? undefined : yield* resolve(name, hasMusl(process))
  const names = answer ? [...(answer.leads ?? []).toReversed(), answer.name] : []
  const found = local ? [local] : (answer?.addresses ?? []).map((address) => [address, ...names])
  yield* print(found.map(([address = "", ...own]) => `${address.padEnd(15)} ${own.join(" ")}\n`).join(""))
  return found.length > 0 ? 0 : notFound
}
