import { done, type Command } from "./contract.ts"
import { withOptions } from "./options.ts"

/** `uname`, on a machine or in a container of that name. */
export const unameOf = (hostName: string): Command =>
  withOptions("uname", { flags: "asnrmo" }, ({ has, given }) => {
    const facts = { s: "Linux", n: hostName, r: "6.12.48+deb13-amd64", m: "x86_64", o: "GNU/Linux" }
    const requested = Object.entries(facts).filter(
      ([letter]) => has("a") || has(letter) || (given.length === 0 && letter === "s"),
    )
    return done(0, `${requested.map(([, fact]) => fact).join(" ")}\n`)
  })

/** `hostname`. `fullName` is the first name for its address in /etc/hosts. */
export const hostnameOf = (name: string, address: string, fullName = name): Command =>
  withOptions("hostname", { flags: "iIsfd", long: { fqdn: "f", short: "s", "ip-address": "i" } }, ({ has, rest }) => {
    if (rest.length > 0) return done(1, "", "hostname: setting the host name is not simulated\n")
    const [short = "", domain = ""] = fullName.split(/\.(.*)/)
    return done(
      0,
      `${has("i") || has("I") ? address : has("f") ? fullName : has("d") ? domain : has("s") ? short : name}\n`,
    )
  })
