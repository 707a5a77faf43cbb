import { seconds, type Micros } from "../../../core/base/time.ts"
import { fabric } from "../../../machine/net/fabric.ts"
import { Causes } from "../../../core/sim/causes.ts"
import type { Observer } from "../../../core/sim/kernel-api.ts"
import type { Body, HostSpec, Program } from "../../../core/sim/types.ts"
import { World } from "../../../core/sim/world.ts"
import type { Bench } from "../bench.ts"
import { timed } from "../clusters.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    benchBeat: { readonly type: "beat" }
  }
}

interface Beating {
  beats: number
}

const tick: Body = { type: "beat" }

const beating: Program<Beating> = {
  name: "beating",
  start(context) {
    context.timer("beat", (context.now + 1 + context.draw("start", 100)) as Micros, tick)
    return { beats: 0 }
  },
  handle(state, _body, context) {
    state.beats++
    context.timer("beat", (context.now + 100) as Micros, tick)
  },
}

const hosts: readonly HostSpec[] = Array.from({ length: 16 }, (_, i) => ({
  name: `host-${i + 1}`,
  facts: { address: `10.0.0.${i + 1}`, zone: "zone-a" },
  units: [{ name: "beating", program: "beating", config: null, restartMicros: seconds(1) }],
  fsyncMicros: 1_000 as Micros,
  startMicros: 0 as Micros,
  bootMicros: seconds(1),
}))

/** An observer that logs each event's cause, as the engine does when it runs in the page. */
function logging(): Observer {
  const causes = new Causes()
  return { sent: (event, now, sender) => causes.sent(event, now, sender?.slot ?? 0, sender?.name ?? "") }
}

function eventsPerSecond(observer?: Observer): number {
  const world = new World(
    { seed: 1, epochMicros: 0, hosts, programs: { beating }, fabric: fabric() },
    observer ? { observer } : {},
  )
  let count = 0
  const millis = timed(() => (count = world.run(seconds(10))))
  return Math.round((count / millis) * 1000)
}

/**
 * Measures the simulation's event loop (the kernel): queueing, ordering, hashing and dispatch. It runs a repeating
 * timer on each of sixteen hosts at full speed.
 */
export const kernelEvents: Bench = {
  id: "kernel-events",
  title: "Kernel, raw events",
  unit: "events/s",
  aim: { atLeast: 1_500_000 },
  run() {
    const cold = eventsPerSecond()
    eventsPerSecond()
    const value = eventsPerSecond()
    eventsPerSecond(logging())
    return { value, beside: { cold, "with a log of causes": eventsPerSecond(logging()) } }
  },
}
