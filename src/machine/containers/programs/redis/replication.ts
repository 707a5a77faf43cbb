// Redis replication, simplified: a replica asks its master for all keys, and the master answers as soon as they differ from the replica's.
import { seconds } from "../../../../core/base/time.ts"
import type { Call } from "../calls.ts"
import type { RedisRequest } from "./protocol.ts"
import type { Settings } from "./settings.ts"

/** An unanswered request is repeated after this long, which also detects a master that has vanished. */
const syncTimeout = seconds(60)
export const reconnectDelay = seconds(1)

/** The master of a replica; undefined if this server is none. */
export function masterOf(settings: Settings): { readonly host: string; readonly port: number } | undefined {
  const [host = "", port] = (settings["replicaof"] ?? "").split(" ")
  return host === "" || host.toLowerCase() === "no" ? undefined : { host, port: Number(port) || 6379 }
}

/** Asks for the master's keys unless they still have this digest. */
export function syncCall(settings: Settings, digest: string): Call {
  const message: RedisRequest = { words: ["psync", digest], database: 0, password: settings["masterauth"] || null }
  const { host = "", port = 0 } = masterOf(settings) ?? {}
  const request = { type: "container/request", protocol: "redis", message } as const
  return { type: "call", host, port, limitMicros: syncTimeout, request }
}
