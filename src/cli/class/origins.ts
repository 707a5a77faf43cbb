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
