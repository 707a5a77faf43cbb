import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { EngineDriver } from "../../../../e2e/support/engine-driver.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { boot } from "../../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import { MapWatcher } from "../../page-testing/map-watcher.ts"
import { applyObjects, objectsOfWorkload } from "../../testing/systems.ts"
import type { Bench, Measurement } from "../bench.ts"
import { thisCheckout } from "../built-site.ts"
import { median } from "../clusters.ts"
import type * as MapLayout from "../map-layout.ts"
import { callsOf, isStore, workloadNames } from "../map-system.ts"
import { traceTasks, withPage } from "./page.ts"

const rounds = 21

async function bundledLayout(): Promise<typeof MapLayout> {
  const { build } = await import("vite")
  const outDir = join(thisCheckout, "node_modules/.cache/bench-map")
  const rolldownOptions = { output: { entryFileNames: "map-layout.mjs" } }
  await build({
    configFile: false,
    root: thisCheckout,
    publicDir: false,
    logLevel: "error",
    build: { ssr: "src/dev/bench/map-layout.ts", outDir, rolldownOptions },
  })
  return import(pathToFileURL(join(outDir, "map-layout.mjs")).href)
}

function cpuMillisOf(work: () => void): number {
  const before = process.threadCpuUsage()
  work()
  const { user, system } = process.threadCpuUsage(before)
  return (user + system) / 1_000
}

/** Each round has other calls, so that no layout can reuse the work of an earlier one. */
async function measureLayout(width: number, height: number): Promise<Measurement> {
  const { layoutOf } = await bundledLayout()
  const times = Array.from({ length: rounds }, (_, round) => {
    const layOut = layoutOf(width + round, { width, height })
    return { fresh: cpuMillisOf(layOut), again: cpuMillisOf(layOut) }
  })
  const [first = 0, ...later] = times.map(({ fresh }) => fresh)
  const unchanged = median(times.map(({ again }) => again))
  return { value: median(later), beside: { first, "slowest later": Math.max(...later), unchanged } }
}

const calls = callsOf(1)

function objectsOfSystem(): readonly JsonObject[] {
  const portOf = (position: number): number => (isStore(position) ? 6379 : 8080)
  const workloads = workloadNames.map((name, position) => {
    const callees = calls.filter(({ from }) => from === position).map(({ to }) => `${workloadNames[to]}:${portOf(to)}`)
    const env = Object.fromEntries(callees.map((address, i) => [`CALLEE_${i}_ADDR`, address]))
    return { name, port: portOf(position), env, ...(isStore(position) && { image: "redis:8" }) }
  })
  return workloads.flatMap(objectsOfWorkload)
}

function measureWorker(): Measurement {
  const cluster = boot(defaultTopology)
  applyObjects(cluster, objectsOfSystem())
  cluster.run(seconds(120))
  const watcher = new MapWatcher(cluster)
  watcher.sendVisitors("frontend:8080", 2)
  const [first = 0, ...later] = Array.from({ length: rounds }, () => {
    const { system } = watcher.after(1)
    if (system.calls.length !== calls.length) throw new Error(`the map has ${system.calls.length} calls`)
    return watcher.mapCpuMillis
  })
  return { value: median(later), beside: { first, "slowest later": Math.max(...later) } }
}

/** Five seconds of a healthy system. With `hasFault`, a store is then scaled to 0. */
const measurePage = (hasFault: boolean): Promise<Measurement> =>
  withPage(async (page, browser, url) => {
    const cluster = await EngineDriver.open(page, url)
    await cluster.apply(JSON.stringify({ apiVersion: "v1", kind: "List", items: objectsOfSystem() }), 60)
    await cluster.sendTraffic("frontend:8080", 5)
    await page.getByTestId("map-bar").waitFor()
    await cluster.send({ type: "pace", playing: true, speed: 1 })
    return traceTasks(page, browser, url, async () => {
      if (!hasFault) return
      const line = "kubectl scale deployment cache --replicas=0"
      await cluster.send({ type: "run", run: "fault", line, stdin: "", follow: false })
      await page.getByTestId("map-cause").getByText("Visitors get errors").waitFor({ timeout: 60_000 })
      await page.waitForTimeout(3_000)
    })
  })

const layoutBench = (id: string, width: number, height: number): Bench => ({
  id,
  title: `Layout of a map with 25 workloads and 50 calls at ${width}×${height}`,
  unit: "CPU ms",
  aim: { atMost: 50 },
  run: () => measureLayout(width, height),
})

const pageBench = (id: string, situation: string, hasFault: boolean): Bench => ({
  id,
  title: `Longest Orrery page task: ${situation}`,
  unit: "ms",
  aim: { atMost: 50 },
  run: () => measurePage(hasFault),
})

export const map: readonly Bench[] = [
  layoutBench("map-layout", 930, 407),
  layoutBench("map-layout-projector", 1920, 960),
  { id: "map-worker", title: "The worker's map of 25 workloads and 50 calls", unit: "CPU ms", run: measureWorker },
  pageBench("map-page", "that map with 5 visitors a second", false),
  pageBench("map-page-fault", "the same while a fault spreads", true),
]
