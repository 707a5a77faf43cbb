import type { Micros } from "../../core/base/time.ts"
import type { Audit } from "../../kubernetes/apiserver/audit.ts"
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
  #revision: number
  /** The time of each etcd revision since the last poll. */
  #reached: (readonly [revision: number, at: Micros])[] = []
  /** How much of each API server's audit log has been read, by host. */
  readonly #read = new Map<string, number>()

  /** Only writes from now on are recorded, not etcd's existing contents. */
  constructor(kernel: Kernel, ledger = new Ledger()) {
    this.#kernel = kernel
    this.ledger = ledger
    this.#revision = etcdRevision(kernel)
  }

  /**
   * Call this after the process named `actor` has handled an event at `at`. If the event advanced etcd's revision, its
   * time is remembered.
   */
  handled(actor: string, at: Micros): void {
    if (actor !== "etcd") return
    const revision = etcdRevision(this.#kernel)
    if (revision !== this.#revision && isReplacedSince(this.#kernel, this.#revision)) {
      this.ledger.forgetAfter(revision)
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
      for (const { revisions, event, user } of audit.entries.values(read > audit.total ? 1 : read + 1))
        for (const written of revisions) this.ledger.wrote(written, { event, user })
      this.#read.set(spec.name, audit.total)
    }
  }
}
