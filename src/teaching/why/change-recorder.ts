import type { Micros } from "../../core/base/time.ts"
import type { Audit, AuditEntry } from "../../kubernetes/apiserver/audit.ts"
import { changesAfter, isReplacedSince, etcdRevision } from "../../world/cluster/observe.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { Ledger } from "./ledger.ts"

/**
 * Records the writes to API objects in a running simulation (`kernel`) in a `Ledger`. The changes come from etcd, and
 * the requests that made them from the API servers' audit logs.
 */
export class ChangeRecorder {
  readonly ledger: Ledger
  readonly #kernel: Kernel
  readonly #startedAt: Micros
  #completeAfter: Micros
  #revision: number
  /** The revisions up to this one were written before recording started. */
  #startRevision: number
  /** The time of each etcd revision since the last poll. */
  #reached: (readonly [revision: number, at: Micros])[] = []
  /** How much of each API server's audit log has been read, by host. */
  readonly #read = new Map<string, number>()

  /** Only writes from now on are recorded, not etcd's existing contents. */
  constructor(kernel: Kernel, ledger = new Ledger()) {
    this.#kernel = kernel
    this.ledger = ledger
    this.#revision = etcdRevision(kernel)
    this.#startRevision = this.#revision
    this.#startedAt = kernel.now
    this.#completeAfter = kernel.now
  }

  /**
   * The time after which the ledger is right. If recording starts while etcd is down, then everything in etcd looks new
   * when it returns, so this moves to that time.
   */
  get completeAfter(): Micros {
    return this.#completeAfter
  }

  /**
   * Call this after the process named `actor` has handled an event at `at`. If the event advanced etcd's revision, its
   * time is remembered.
   */
  handled(actor: string, at: Micros): void {
    if (actor !== "etcd") return
    const revision = etcdRevision(this.#kernel)
    if (revision !== this.#revision && isReplacedSince(this.#kernel, this.#revision)) {
      this.ledger.forgetAfter(revision, at)
      this.#startRevision = Math.min(this.#startRevision, revision)
      this.#revision = revision
      this.#reached = []
    }
    if (revision > (this.#reached.at(-1)?.[0] ?? this.#revision)) this.#reached.push([revision, at])
  }

  /**
   * Records the writes since the last poll. Call it at least every few hundred events, because an audit log keeps only
   * its latest entries.
   */
  poll(): void {
    const { revision, changes } = changesAfter(this.#kernel, this.#revision)
    if (this.#startedAt > 0 && this.#revision === 0 && revision > 0) this.#completeAfter = this.#kernel.now
    this.#revision = revision
    let index = 0
    for (const change of changes) {
      while ((this.#reached[index]?.[0] ?? Infinity) < change.revision) index++
      this.ledger.note(change, this.#reached[index]?.[1] ?? this.#kernel.now)
    }
    this.#reached = []
    for (const { spec, actors } of this.#kernel.hosts) {
      const audit = (
        actors.find((actor) => actor?.name === "kube-apiserver")?.state as { readonly audit?: Audit } | undefined
      )?.audit
      if (!audit) continue
      const read = this.#read.get(spec.name) ?? 0
      // A restarted API server numbers its entries from 1 again.
      for (const entry of audit.entries.values(read > audit.total ? 1 : read + 1)) this.#noteRequest(entry)
      this.#read.set(spec.name, audit.total)
    }
  }

  #noteRequest({ revisions, event, user, answeredAt }: AuditEntry): void {
    if (answeredAt <= this.#startedAt) return
    for (const revision of revisions) {
      if (revision > this.#startRevision) this.ledger.wrote(revision, { event, user, answeredAt })
      else this.ledger.wroteEarlier(revision, { event, user, answeredAt })
    }
  }
}
