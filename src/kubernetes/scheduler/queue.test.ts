import { describe, expect, test } from "vitest"
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { EventId } from "../../core/sim/types.ts"
import { reject } from "./framework.ts"
import { prioritySort } from "./plugins/priority-sort.ts"
import {
  emptyQueue,
  endBackoffs,
  enqueue,
  markFailed,
  hasNoReadyPod,
  removeFromQueue,
  nextBackoff,
  nextOverdue,
  overdue,
  refresh,
  markRejected,
  ungate,
  takeNext,
  requeue,
  type Queue,
  type QueueRules,
} from "./queue.ts"

const rules: QueueRules = { order: (waiting) => prioritySort.queueSort?.(waiting) ?? "" }
const cause = 1 as EventId
const at = (n: number): Micros => seconds(n)
const pod = (name: string, priority = 0): Pod => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace: "default", uid: name },
  spec: { containers: [], priority },
  status: {},
})

function queueOf(...pods: Pod[]): Queue {
  const queue = emptyQueue()
  for (const each of pods) enqueue(queue, rules, each, undefined, at(0), cause)
  return queue
}

describe("the scheduling queue", () => {
  test("pops the highest priority first, and equal priorities in arrival order", () => {
    const queue = queueOf(pod("a"), pod("b"), pod("vip", 1000), pod("humble", -5))
    expect([1, 2, 3, 4].map(() => takeNext(queue)?.uid)).toEqual(["vip", "a", "b", "humble"])
    expect(takeNext(queue)).toBeUndefined()
  })

  test("holds an unschedulable Pod until it is requeued, then skips its back-off if the active queue is empty", () => {
    const queue = queueOf(pod("a"))
    takeNext(queue)
    markRejected(queue, "a", ["NodeAffinity"], at(0.2))
    expect(hasNoReadyPod(queue)).toBe(true)
    requeue(queue, rules, "a", at(0.5), cause)
    enqueue(queue, rules, pod("b"), undefined, at(0.5), cause)
    expect([takeNext(queue)?.uid, takeNext(queue)?.uid]).toEqual(["b", "a"])
  })

  test("never skips the back-off after an error, which doubles from one second up to ten", () => {
    const queue = queueOf(pod("a"))
    const waits: number[] = []
    for (let now = 0, i = 0; i < 6; i++) {
      expect(takeNext(queue)?.attempts).toBe(i + 1)
      markFailed(queue, rules, "a", at(now), cause)
      expect(takeNext(queue)).toBeUndefined()
      const until = nextBackoff(queue) as number
      waits.push(until / 1_000_000 - now)
      now = until / 1_000_000
      endBackoffs(queue, rules, at(now))
    }
    expect(waits).toEqual([1, 2, 4, 8, 10, 10])
  })

  test("does not flush a gated Pod, and activates it once it is ungated and requeued", () => {
    const queue = emptyQueue()
    enqueue(
      queue,
      rules,
      pod("gated"),
      reject("SchedulingGates", "UnschedulableAndUnresolvable", "waiting"),
      at(0),
      cause,
    )
    expect(overdue(queue, minutes(60))).toEqual([])
    expect(nextOverdue(queue)).toBeUndefined()
    ungate(queue, "gated")
    requeue(queue, rules, "gated", at(1), cause)
    expect(takeNext(queue)?.uid).toBe("gated")
  })

  test("retries an unschedulable Pod after five minutes even without an event", () => {
    const queue = queueOf(pod("a"))
    takeNext(queue)
    markRejected(queue, "a", ["NodeAffinity"], at(2))
    expect(nextOverdue(queue)).toBe(at(302))
    expect([overdue(queue, at(302)), overdue(queue, at(303))]).toEqual([[], ["a"]])
  })

  test("reorders a Pod whose priority changed, and drops a deleted one", () => {
    const queue = queueOf(pod("a"), pod("b"), pod("c"))
    refresh(queue, rules, pod("c", 5))
    removeFromQueue(queue, "a")
    expect([takeNext(queue)?.uid, takeNext(queue)?.uid, takeNext(queue)?.uid]).toEqual(["c", "b", undefined])
  })
})
