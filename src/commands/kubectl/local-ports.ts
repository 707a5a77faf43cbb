import type { Run } from "../../machine/command-kit/effects.ts"
import { commandError } from "../../machine/command-kit/errors.ts"

/** Linux's range of ephemeral ports. */
const ephemeral = { first: 32_768, count: 28_232 }
const anyAddress = "0.0.0.0"

/** Listens on a port, or on a random one for 0. Undefined if it is in use. `pod` is where it will lead. */
export function* listen(address: string, requested: number, pod?: string): Run<number | undefined> {
  const port =
    requested || ephemeral.first + ((yield { type: "draw", purpose: "local port", below: ephemeral.count }) as number)
  const listening = (yield { type: "listen", port, isPublic: address === anyAddress, pod }) as boolean | null
  if (listening === null)
    throw commandError("local ports are not simulated outside the page's terminal: use the real kubectl")
  return listening ? port : undefined
}

/** The address that --address asks for. */
export function listenAddress(addresses: readonly string[]): string {
  const other = addresses.find((address) => !["localhost", "127.0.0.1", anyAddress].includes(address))
  if (other !== undefined)
    throw commandError(`listening on ${other} is not simulated: omit --address to listen on localhost`)
  return addresses.includes(anyAddress) ? anyAddress : "127.0.0.1"
}
