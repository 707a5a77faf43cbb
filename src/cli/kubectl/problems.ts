import type { NetError } from "../../machine/net/sockets.ts"

/** Converts a network error to the message that a Go client would give. */
export function problemOf(error: unknown, server: string): NetError {
  const { code = "", message } = error as NodeJS.ErrnoException
  if (!URL.canParse(server)) return { code: "closed", message: `parse "${server}": invalid URL` }
  const { hostname, port, protocol } = new URL(server)
  const address = `${hostname}:${port || (protocol === "https:" ? "443" : "80")}`
  if (code === "ECONNREFUSED") return { code: "refused", message: `dial tcp ${address}: connect: connection refused` }
  if (code === "ENOTFOUND" || code === "EAI_AGAIN")
    return { code: "timeout", message: `dial tcp: lookup ${hostname}: no such host` }
  if (code === "ETIMEDOUT") return { code: "timeout", message: `dial tcp ${address}: i/o timeout` }
  if (code === "ECONNRESET" || code === "EPIPE") return { code: "reset", message: "read: connection reset by peer" }
  if (code === "EPROTO" || code.startsWith("ERR_SSL"))
    return { code: "closed", message: "http: server gave HTTP response to HTTPS client" }
  if (/CERT|SELF_SIGNED|UNABLE_TO/.test(code))
    return {
      code: "closed",
      message: `tls: failed to verify certificate: x509: ${code === "CERT_HAS_EXPIRED" ? "certificate has expired or is not yet valid" : "certificate signed by unknown authority"}`,
    }
  return { code: message.includes("timeout") ? "timeout" : "closed", message }
}
