// The demo server's settings. images/teaching-settings.ts describes and reads them.
import type { ProcessConfig } from "../contract.ts"
import type { Handler } from "./handlers.ts"

export type Behaviour = {
  readonly text: string
  readonly port: number
  /** If set, this path is answered without work, and any other than "/" is not found. */
  readonly healthPath: string
  readonly latencyMillis: number
  readonly jitterMillis: number
  readonly processorMillis: number
  readonly threads: number
  /** The maximum number of concurrent requests, or 0 for no limit. */
  readonly capacity: number
  readonly queue: number
  readonly failPercent: number
  readonly startSeconds: number
  /** The seconds until the server crashes (`crashSeconds`) or hangs (`hangSeconds`). 0 means never. */
  readonly crashSeconds: number
  readonly hangSeconds: number
  readonly calls: readonly Call[]
  readonly callMillisMax: number
  readonly errorText: string
  readonly fallback?: string
  readonly shutdown: "graceful" | "abrupt" | "never"
}

export type Call = {
  readonly host: string
  readonly port: number
  /** Empty if the call is only a connection. */
  readonly path: string
  /** Set if the address has no scheme, so that it may be that of a database. */
  readonly isAnyProtocol?: true
}

/** The settings that version 2 adds. A 0 turns its feature off. */
export type ServiceSettings = {
  readonly paths: readonly string[]
  readonly retries: number
  readonly poolSize: number
  readonly connectionSecondsMax: number
  readonly connectionsMax: number
  readonly cacheSeconds: number
  /** -1 means for ever. */
  readonly dnsCacheSeconds: number
  readonly featuresFile: string
}

export type TeachingConfig = ProcessConfig & {
  readonly behaviour: Behaviour
  /** Set in version 2. */
  readonly service?: { readonly settings: ServiceSettings; readonly handlers: readonly Handler[] }
}
