// A stand-in for the redis package, version 5. Each command is a connection of its own, so a lost server is noticed at
// the next command.
import type { RedisReply } from "../protocol.ts"
import EventEmitter from "./events.ts"
import { networkError } from "./http.ts"
import * as loop from "./loop.ts"
import { addUnsimulated } from "./system.ts"
import { URL } from "./url.ts"

const commands =
  "ping echo get del exists incr incrBy decr decrBy append strLen expire ttl persist type keys setEx setNX mGet dbSize " +
  "flushAll flushDb info lPush rPush lPop rPop lLen lRange lTrim lIndex hGet hDel hLen hKeys hIncrBy sAdd sRem sMembers " +
  "sIsMember sCard zIncrBy zScore zRange zCard publish save"

type Strategy = number | false | ((retries: number, error: Error) => number | false | Error)

interface Options {
  readonly url?: string
  readonly socket?: { readonly host?: string; readonly port?: number; readonly reconnectStrategy?: Strategy }
  readonly password?: string
  readonly database?: number
}

interface Command {
  readonly words: readonly string[]
  readonly resolve: (value: unknown) => void
  readonly reject: (error: Error) => void
  isSent?: boolean
}

const valueOf = (reply: RedisReply): unknown =>
  Array.isArray(reply)
    ? reply.map(valueOf)
    : typeof reply === "object" && reply && "status" in reply
      ? reply.status
      : reply
const wordsOf = (value: unknown): unknown[] =>
  typeof value === "object" && value && !Array.isArray(value) ? Object.entries(value).flat() : [value].flat()

class RedisClient extends EventEmitter {
  #target: { host: string; port: number; password: string | null; database: number }
  #strategy: Strategy
  /** Commands that wait for the connection. */
  #queue: Command[] = []
  isOpen = false
  isReady = false

  constructor({ url, socket = {}, password, database }: Options = {}) {
    super()
    const parts: Partial<URL> = url ? new URL(url) : {}
    this.#strategy = socket.reconnectStrategy ?? ((retries) => Math.min(50 * (1 << Math.min(retries, 6)), 2000))
    this.#target = {
      host: parts.hostname ?? socket.host ?? "localhost",
      port: Number(parts.port || socket.port || 6379),
      password: password ?? (decodeURIComponent(parts.password ?? "") || null),
      database: database ?? Number(parts.pathname?.slice(1) ?? 0),
    }
  }

  #send(words: readonly string[], callback: (error: Error | null, reply: RedisReply) => void): void {
    const { host, port, password, database } = this.#target
    loop.send(host, port, { protocol: "redis", words, password, database }, (result) =>
      result.response?.type === "reply"
        ? callback(null, result.response.message)
        : callback(networkError(result, host, port), null),
    )
  }

  async #reconnect(): Promise<void> {
    for (let retries = 0; this.isOpen; retries++) {
      const error = await new Promise<Error | null>((resolve) => this.#send(["PING"], resolve))
      if (!error) break
      const delay = typeof this.#strategy === "function" ? this.#strategy(retries, error) : this.#strategy
      if (typeof delay !== "number") this.destroy()
      this.emit("error", error)
      if (typeof delay !== "number") throw delay || error
      await new Promise((resolve) => loop.timers.setTimeout(resolve, delay))
      this.emit("reconnecting")
    }
    if (!this.isOpen) return
    this.isReady = true
    this.emit("connect")
    this.emit("ready")
    this.#next()
  }

  /** Sends the oldest command. One at a time, so that they keep their order. */
  #next(): void {
    const [command] = this.#queue
    if (!command || command.isSent || !this.isReady) return
    command.isSent = true
    this.#send(command.words, (error, reply) => {
      this.#queue.shift()
      if (error) command.reject(error)
      else if (typeof reply === "object" && reply && "error" in reply) command.reject(new Error(reply.error))
      else command.resolve(valueOf(reply))
      if (!error) return this.#next()
      this.isReady = false
      this.emit("error", error)
      this.#reconnect().catch(() => {})
    })
  }

  async connect(): Promise<this> {
    if (this.isOpen) throw new Error("Socket already opened")
    this.isOpen = true
    loop.handles.add(this)
    await this.#reconnect()
    return this
  }

  sendCommand(words: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (!this.isOpen) throw new Error("The client is closed")
      this.#queue.push({ words: words.map(String), resolve, reject })
      this.#next()
    })
  }

  set(
    key: string,
    value: unknown,
    { EX, PX, NX, XX }: { EX?: number; PX?: number; NX?: boolean; XX?: boolean } = {},
  ): Promise<unknown> {
    const options = [EX && ["EX", EX], PX && ["PX", PX], NX && "NX", XX && "XX"].filter(Boolean).flat()
    return this.sendCommand(["SET", key, value, ...options])
  }

  hSet(key: string, ...fields: unknown[]): Promise<unknown> {
    return this.sendCommand(["HSET", key, ...fields.flatMap(wordsOf)])
  }

  async hGetAll(key: string): Promise<Record<string, unknown>> {
    const words = (await this.sendCommand(["HGETALL", key])) as string[]
    return Object.fromEntries(words.flatMap((word, index) => (index % 2 === 0 ? [[word, words[index + 1]]] : [])))
  }

  destroy(): void {
    this.isOpen = this.isReady = false
    loop.handles.delete(this)
    for (const { reject } of this.#queue.splice(0)) reject(new Error("Disconnects client"))
    this.emit("end")
  }

  async close(): Promise<void> {
    if (this.isReady && this.#queue.length > 0) await this.sendCommand(["PING"])
    this.destroy()
  }
}

for (const name of commands.split(" "))
  Reflect.set(RedisClient.prototype, name, function (this: RedisClient, ...args: unknown[]) {
    if (typeof args.at(-1) === "function")
      throw new TypeError("redis 4 and later return promises and take no callbacks")
    return this.sendCommand([name.toUpperCase(), ...args.flat()])
  })
for (const name of ["quit", "disconnect"]) Reflect.set(RedisClient.prototype, name, RedisClient.prototype.close)
addUnsimulated(
  RedisClient.prototype,
  "The redis client's ",
  "multi subscribe pSubscribe duplicate scanIterator eval blPop brPop",
)

const redis = { createClient: (options?: Options) => new RedisClient(options) }
addUnsimulated(redis, "redis.", "createCluster createSentinel createClientPool")

export default redis
