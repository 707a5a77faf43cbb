// The state of a Node.js process as plain data: its memory at some time, and a journal of its turns since then.
// Interpreters are a cache outside the simulation. After a rewind, one is rebuilt from the pages and the journal.
import type { Pages } from "../pages.ts"
import { Runtime, type System, type SystemReply, type Usage } from "./runtime.ts"

/** Frozen. Each turn makes a new one. */
export interface Heap {
  readonly pages: Pages
  readonly journal: Entry | null
  /** The work of replaying the journal, in steps. */
  readonly journalSteps: number
}

/** Everything that one turn read. */
interface Entry {
  readonly previous: Entry | null
  readonly event: string
  readonly clock: number
  readonly results: readonly SystemReply[]
}

export const emptyHeap: Heap = Object.freeze({ pages: Object.freeze([]), journal: null, journalSteps: 0 })

/** Pages are captured once the journal takes this long to replay, or longer for a large memory, which is slow to scan. */
const journalStepsMin = 1_500_000
const memoryBytesPerStep = 4
const stepsPerEntry = 5_000

/** Browsers allow only about a hundred WebAssembly memories. */
const runtimesMax = 64
const runtimeBytesMax = 768 * 1024 * 1024

/** The interpreter that is in each heap's state, least recently used first. */
const runtimes = new Map<Heap, Runtime>()
/** The memory of evicted interpreters, which saves replaying their journals. */
const evicted = new WeakMap<Heap, Pages>()

/** Runs one turn. The new heap is undefined if the process has stopped. */
export function runTurn(heap: Heap, event: string, system: System): Usage & { readonly heap: Heap | undefined } {
  const runtime = runtimes.get(heap) ?? rebuild(heap)
  runtimes.delete(heap)
  const results: SystemReply[] = []
  const usage = runtime.turn(event, {
    ...system,
    call(request) {
      const result = Object.freeze(system.call(request))
      results.push(result)
      return result
    },
  })
  if (usage.stop) return { ...usage, heap: undefined }
  const journalSteps = heap.journalSteps + usage.steps + stepsPerEntry
  const entry: Entry = { previous: heap.journal, event, clock: system.clock, results: Object.freeze(results) }
  const next: Heap = Object.freeze(
    journalSteps < Math.max(journalStepsMin, runtime.memoryBytes / memoryBytesPerStep)
      ? { pages: heap.pages, journal: Object.freeze(entry), journalSteps }
      : { pages: runtime.capture(heap.pages), journal: null, journalSteps: 0 },
  )
  runtimes.set(next, runtime)
  evictOldest()
  return { ...usage, heap: next }
}

/** Frees the interpreter of a process that has ended. */
export const releaseHeap = (heap: Heap): void => void runtimes.delete(heap)

function rebuild(heap: Heap): Runtime {
  const pages = evicted.get(heap)
  evicted.delete(heap)
  if (pages) return new Runtime(pages)
  const runtime = new Runtime(heap.pages)
  const entries: Entry[] = []
  for (let entry = heap.journal; entry; entry = entry.previous) entries.push(entry)
  for (const { event, clock, results } of entries.toReversed()) {
    let next = 0
    runtime.turn(event, { clock, call: () => results[next++] as SystemReply, emit: () => true })
  }
  return runtime
}

function evictOldest(): void {
  let bytes = 0
  for (const runtime of runtimes.values()) bytes += runtime.memoryBytes
  for (const [heap, runtime] of runtimes) {
    if (runtimes.size <= runtimesMax && bytes <= runtimeBytesMax) return
    evicted.set(heap, runtime.capture(heap.pages))
    runtimes.delete(heap)
    bytes -= runtime.memoryBytes
  }
}
