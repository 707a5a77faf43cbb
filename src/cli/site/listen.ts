import { once } from "node:events"
import type { Server } from "node:http"
import { isIPv6, type AddressInfo } from "node:net"
import { networkInterfaces } from "node:os"
import { CliError, reasonOf } from "../errors.ts"
import { integerFlag } from "../flags.ts"

/** The address that a server listens on. */
export interface ListenOptions {
  readonly host: string
  readonly port: number
  /** Fail if the port is in use, instead of trying the next one. */
  readonly strictPort: boolean
}

export const listenFlags = { port: { type: "string" }, host: { type: "string", default: "localhost" } } as const

/** Lets `--host` stand without a value, which `parseArgs` does not support. */
export const withOptionalHost = (args: readonly string[]): string[] =>
  args.map((arg, i) => (arg === "--host" && (args[i + 1]?.startsWith("-") ?? true) ? "--host=0.0.0.0" : arg))

/** Reads the values of {@link listenFlags}. */
export const listenOptions = (
  { host, port }: { readonly host: string; readonly port?: string | undefined },
  defaultPort: number,
): ListenOptions => ({
  host,
  port: port === undefined ? defaultPort : integerFlag("port", port, 0, 65_535),
  strictPort: port !== undefined,
})

/** Starts listening and returns the server's URLs, the local one first. */
export async function listen(server: Server, options: ListenOptions): Promise<readonly string[]> {
  const { host, port, strictPort } = options
  try {
    await once(server.listen(port, host === "localhost" ? "127.0.0.1" : host), "listening")
  } catch (error) {
    if (strictPort || (error as NodeJS.ErrnoException).code !== "EADDRINUSE")
      throw new CliError(`cannot listen on ${host}:${port}: ${reasonOf(error)}. Choose another --port or --host.`, 1)
    console.error(`Port ${port} is in use, trying ${port + 1}. Browsers keep saved work separately for each port.`)
    return listen(server, { ...options, port: port + 1 })
  }
  return urlsOf(server, host)
}

/** The URLs of a listening server, the local one first. */
export function urlsOf(server: Server, host: string): readonly string[] {
  const bound = server.address() as AddressInfo
  const hosts = ["0.0.0.0", "::"].includes(bound.address) ? ["localhost", ...networkAddresses()] : [host]
  return hosts.map((name) => `http://${isIPv6(name) ? `[${name}]` : name}:${bound.port}/`)
}

function networkAddresses(): readonly string[] {
  return Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .filter(({ family, internal }) => family === "IPv4" && !internal)
    .map(({ address }) => address)
}

/** Closes the server on Ctrl-C or SIGTERM, and resolves to the exit code: 130 or 0. */
export async function closeOnSignal(server: Server): Promise<number> {
  const exitCode = await new Promise<number>((resolve) => {
    process.on("SIGINT", () => resolve(130))
    process.on("SIGTERM", () => resolve(0))
  })
  server.close().closeAllConnections()
  return exitCode
}
