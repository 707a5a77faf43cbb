import { isPublicName } from "../../net/resolver.ts"
import { printError, print } from "../effects.ts"
import type { ProgramArgs } from "../machine.ts"
import { resolve, type NetworkRun } from "./effects.ts"

/** Looks up a name's addresses. The output follows BIND's nslookup. */
export function* nslookup({ argv }: ProgramArgs): NetworkRun<number> {
  const [host, server] = argv
  const flag = argv.find((word) => word.startsWith("-"))
  if (flag !== undefined || host === undefined || argv.length > 2) {
    yield* printError(
      flag === undefined
        ? "nslookup: only nslookup NAME [SERVER] is simulated\n"
        : `nslookup: the option ${flag} is not simulated\n`,
    )
    return 1
  }
  const { server: queried, name, answer } = yield* resolve(host, server)
  if (typeof answer === "string") {
    yield* print(
      `${`;; communications error to ${queried}#53: ${answer === "late" ? "timed out" : "connection refused"}\n`.repeat(3)};; no servers could be reached\n\n`,
    )
    return 1
  }
  const head = `Server:\t\t${queried}\nAddress:\t${queried}#53\n\n`
  const { leads = [] } = answer
  const chain = leads
    .map((each, i) =>
      name.endsWith(".arpa") ? `${name}\tname = ${each}.\n` : `${leads[i - 1] ?? name}\tcanonical name = ${each}.\n`,
    )
    .join("")
  if (answer.addresses.length + leads.length > 0)
    yield* print(
      `${head}${chain}${answer.addresses.map((address) => `Name:\t${leads.at(-1) ?? name}\nAddress: ${address}\n`).join("")}\n`,
    )
  else
    yield* print(
      `${answer.code === "SERVFAIL" ? `;; Got SERVFAIL reply from ${queried}\n` : ""}${head}** server can't find ${host}: ${answer.code === "NOERROR" ? "No answer" : answer.code}\n\n`,
    )
  if (answer.code === "SERVFAIL" && isPublicName(host))
    yield* printError(`Note: most of the internet is not simulated, so ${host} has no address here.\n`)
  return answer.addresses.length + leads.length > 0 ? 0 : 1
}
