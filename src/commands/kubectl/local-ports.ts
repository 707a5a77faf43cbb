import type { Run } from "../../machine/command-kit/effects.ts"
import { commandError } from "../../machine/command-kit/errors.ts"

/** Linux's range of ephemeral ports. */
const ephemeral = { first: 32_768, count: 28_232 }

/** Listens on a loopback port, or on a random one for 0. Undefined if it is in use. */
export function* listen(requested: number): Run<number | undefined> {
  const port =
    requested || ephemeral.first + ((yield { type: "draw", purpose: "local port", below: ephemeral.count }) as number)
  const listening = (yield { type: "listen", port }) as boolean | null
  if (listening === null)
    throw commandError("local ports are not simulated outside the page's terminal: use the real kubectl")
  return listening ? port : undefined
}

export function checkLoopback(addresses: readonly string[]): void {
  const other = addresses.find((address) => address !== "localhost" && address !== "127.0.0.1")
  if (other !== undefined)
    throw commandError(`listening on ${other} is not simulated: omit --address to listen on localhost`)
}
