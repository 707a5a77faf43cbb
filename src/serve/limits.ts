/**
 * Limits on the resources that clients can use, each with the consequence of exceeding it. Units are bytes and
 * wall-clock milliseconds.
 */
export interface Limits {
  /** Size of a request body: 413. The API server, which has the same limit, sends that response. */
  readonly bodyBytes: number
  /** Unread data of one stream: the stream is closed. */
  readonly backlogBytes: number
  /**
   * Total of bodies being read and responses not yet read: 429. The same limit applies to all streams together, and
   * closes those with more than an equal share.
   */
  readonly heldBytes: number
  /** Requests and streams that are open at once: 429. */
  readonly open: number
  /** Further connections are closed immediately. */
  readonly connections: number
  /** Request line and headers together: 431. */
  readonly headerBytes: number
  readonly handshakeMillis: number
  /** Time to receive the headers, and the whole request: 408. */
  readonly headersMillis: number
  readonly requestMillis: number
  /** Idle connections are closed after this time. It exceeds the 90 s of Go's clients, so that they close first. */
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
