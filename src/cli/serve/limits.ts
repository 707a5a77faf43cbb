/**
 * Limits on the resources that clients can use, each with the consequence of exceeding it. Units are bytes and
 * wall-clock milliseconds.
 */
export interface Limits {
  /**
   * Maximum size of a request body. A larger one gets a 413 from the simulated API server, which has the same limit.
   */
  readonly bodyBytes: number
  /** Maximum unread data of one stream, such as a watch. Beyond it, the stream is closed. */
  readonly backlogBytes: number
  /**
   * Maximum total size of the buffered request bodies and responses. Beyond it, requests get a 429. The same limit
   * applies separately to the unread data of all streams. Beyond it, streams that hold more than an equal share are
   * closed.
   */
  readonly heldBytes: number
  /** Maximum number of open requests and streams. Further requests get a 429. */
  readonly open: number
  /** Maximum number of connections. Further ones are closed immediately. */
  readonly connections: number
  /** Maximum size of the request line and headers together. A larger request gets a 431. */
  readonly headerBytes: number
  readonly handshakeMillis: number
  /**
   * `headersMillis` is the time allowed for receiving the headers, and `requestMillis` for the whole request. A slower
   * request gets a 408.
   */
  readonly headersMillis: number
  readonly requestMillis: number
  /**
   * Idle connections are closed after this time. It exceeds the 90 s idle timeout of Go's clients, so that they close
   * first.
   */
  readonly idleMillis: number
}

export const defaultLimits: Limits = Object.freeze({
  bodyBytes: 3 * 1024 * 1024,
  backlogBytes: 4 * 1024 * 1024,
  heldBytes: 256 * 1024 * 1024,
  open: 5_000,
  connections: 5_000,
  headerBytes: 64 * 1024,
  handshakeMillis: 10_000,
  headersMillis: 20_000,
  requestMillis: 60_000,
  idleMillis: 120_000,
})
