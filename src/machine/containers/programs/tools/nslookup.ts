// The nslookup of BusyBox 1.28 and earlier. It uses the C library's resolver, and also looks up each address's name.
import { parseResolvConf } from "../../../net/resolver.ts"
import { isAddress } from "../../../../core/api/x509/certificates.ts"
import { fail, lookUp, print, withFiles, type Running, type Tool } from "./tool.ts"

function* addressLines(addresses: readonly string[], server: string | undefined): Running<string> {
  let lines = ""
  for (const [index, address] of addresses.entries()) {
    const reply = yield* lookUp(`${address.split(".").toReversed().join(".")}.in-addr.arpa.`, server)
    const name = reply?.answer.leads?.[0]?.replace(/\.$/, "")
    lines += `Address ${index + 1}: ${address}${name ? ` ${name}` : ""}\n`
  }
  return lines
}

export const oldNslookup: Tool = function* ({ args: [host = "", given] }) {
  if (host.startsWith("-")) return yield* fail("Usage: nslookup [HOST] [SERVER]")
  const [configured = ""] = yield* withFiles((files) => parseResolvConf(files.read("/etc/resolv.conf") ?? "").servers)
  const server = given ?? configured
  yield* print(`Server:    ${server}\n${yield* addressLines([server], given)}\n`)
  const addresses = isAddress(host) ? [host] : ((yield* lookUp(host, given))?.answer.addresses ?? [])
  if (addresses.length === 0) return yield* fail(`nslookup: can't resolve '${host}'`)
  yield* print(`Name:      ${host}\n${yield* addressLines(addresses, given)}`)
  return 0
}
