import type { IncomingHttpHeaders } from "node:http"
import { isIP } from "node:net"
import { hostname } from "node:os"

/** The names under which pages may reach the server. */
export interface KnownNames {
  /** The value of `--host`. */
  readonly host: string
  /** The address of a proxy in front of the server. */
  readonly url?: URL | undefined
}

/** Whether the Host header names this server. Any other name could be an attacker's, bound to this address by DNS. */
export function isOwnHost({ host = "" }: IncomingHttpHeaders, known: KnownNames): boolean {
  if (!URL.canParse(`http://${host}`)) return false
  const name = new URL(`http://${host}`).hostname
  const own = ["localhost", known.host, hostname(), `${hostname()}.local`, known.url?.hostname ?? ""]
  return isIP(name.replace(/^\[(.*)]$/, "$1")) !== 0 || own.some((each) => each.toLowerCase() === name)
}

/** Whether a request comes from a page of this server. A proxy may have replaced the Host header. */
export const isOwnOrigin = ({ origin, host }: IncomingHttpHeaders, { url }: KnownNames): boolean =>
  origin !== undefined && (origin === `http://${host}` || origin === url?.origin)

/** Anyone who can reach the server can make up addresses, and must not fill the terminal with them. */
const explainedMax = 20

/** Returns a function that says, once for each address, why requests for it are refused and how to allow them. */
export function refusalExplainer(
  known: KnownNames,
  log: (problem: string) => void,
): (headers: IncomingHttpHeaders) => void {
  const explained = new Set<string>()
  return (headers) => {
    const named = isOwnHost(headers, known) ? headers.origin : `https://${headers.host}`
    // Parsing also removes the characters that control a terminal.
    const origin = named !== undefined && URL.canParse(named) ? new URL(named).origin : "null"
    if (!/^https?:\/\/[\w.:[\]-]{1,300}$/.test(origin) || explained.has(origin) || explained.size >= explainedMax)
      return
    explained.add(origin)
    log(
      `refused a request for ${origin}, because the server does not know that address. If it is your proxy, start the class again with --url ${origin}/ (followed by the proxy's path, if it has one).`,
    )
  }
}
