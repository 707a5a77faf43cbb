import { createHash, randomBytes, timingSafeEqual } from "node:crypto"

/** The administrator's bearer token inside every simulated cluster. It is public. */
export const defaultToken = "admin-token"

/** A new token for `--token random`. */
export const randomToken = (): string => randomBytes(32).toString("hex")

const digest = (text: string): Buffer => createHash("sha256").update(text).digest()

/** Compares tokens in constant time. */
export const isSameToken = (a: string, b: string): boolean => timingSafeEqual(digest(a), digest(b))

/**
 * The `Authorization` header to pass to the simulated API server, or undefined if the client must be rejected. A custom
 * token is the only one accepted: the keys that sign ServiceAccount tokens are not secret, so those would be a way around it.
 */
export function clusterAuthorization(header: string, token: string): string | undefined {
  if (token === defaultToken) return header
  const presented = /^bearer +(\S+)$/i.exec(header.trim())?.[1] ?? ""
  return isSameToken(presented, token) ? `Bearer ${defaultToken}` : undefined
}
