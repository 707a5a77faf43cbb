// Collects what a run says is not simulated. It reads as the run goes, because Events, statuses and logs disappear
// with their objects.
import { isObject, type Json } from "../../core/base/json.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Log } from "../../machine/containers/logs.ts"
import { changesAfter, etcdRevision } from "../cluster/observe.ts"

const noticeWords = /\bnot simulated?\b/i
/** What programs write before a notice: a severity, or a log header that ends in Orrery's name. */
const noticePrefix = /^(?:(?:.*\s)?orrery[:\]]|warning:|error:|\[INFO\])\s+/i
const quotedNotice = /\bmsg="Orrery: ((?:[^"\\]|\\.)*)"/

export class NoticeCollector {
  readonly #kernel: Kernel
  readonly #notices = new Set<string>()
  readonly #changedLogs = new Set<string>()
  #revision: number
  #readAt: number

  constructor(kernel: Kernel) {
    this.#kernel = kernel
    this.#revision = etcdRevision(kernel)
    this.#readAt = kernel.now
  }

  get notices(): readonly string[] {
    return [...this.#notices]
  }

  /** As the kernel's observer. */
  wrote(key: string): void {
    if (key.endsWith("/log") && key.startsWith("containers/")) this.#changedLogs.add(key)
  }

  /** Call it after each slice of the simulation, with that slice's outputs. */
  collect(outputs: readonly Json[]): void {
    for (const output of outputs) if (isObject(output) && output["stream"] === "stderr") this.#search(output["text"])
    const { changes } = changesAfter(this.#kernel, this.#revision)
    // The revision goes back when etcd is restored, and is 0 while etcd is down.
    this.#revision = etcdRevision(this.#kernel) || this.#revision
    for (const { key, object } of changes)
      this.#search(key.startsWith("events/") ? (object?.["message"] ?? object?.["note"]) : object?.["status"])
    for (const key of this.#changedLogs)
      for (const { disk } of this.#kernel.hosts) this.#searchLog(disk.view.get(key) as Log | undefined)
    this.#changedLogs.clear()
    this.#readAt = this.#kernel.now
  }

  #searchLog(log: Log | undefined): void {
    for (const chunk of log?.chunks ?? []) {
      if ((chunk.at(-1)?.at ?? 0) < this.#readAt) continue
      for (const { at, text } of chunk) if (at >= this.#readAt) this.#search(text)
    }
  }

  #search(value: Json | undefined): void {
    if (typeof value === "object" && value !== null) for (const each of Object.values(value)) this.#search(each)
    if (typeof value !== "string" || !noticeWords.test(value)) return
    for (const line of value.split("\n"))
      if (noticeWords.test(line))
        this.#notices.add(quotedNotice.exec(line)?.[1] ?? line.trim().replace(noticePrefix, ""))
  }
}
