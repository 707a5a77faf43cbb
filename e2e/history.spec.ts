import { readdirSync } from "node:fs"
import { expect, test, type Page } from "@playwright/test"
import { seconds, type Micros } from "../src/core/base/time.ts"
import type { Action, Recorded } from "../src/worker/protocol/protocol.ts"
import { replay } from "../src/world/cluster/cluster.ts"
import type { Recording } from "../src/core/sim/recording.ts"
import { openMockEngine } from "./support/page.ts"
import { isLongRun, sample } from "./support/sample.ts"

interface Run {
  readonly workerUrl: string
  readonly seed: number
  readonly actions: readonly Action[]
  /** The least simulated time before each action, and after the last. */
  readonly gap: Micros
}

/**
 * Runs five nodes in two web workers at 300× and returns the recording. The actions arrive while the cluster plays on
 * the wall clock, so their exact times differ between runs.
 */
function record(page: Page, run: Run): Promise<Recorded> {
  return page.evaluate(async ({ workerUrl, seed, actions, gap }: Run) => {
    const worker = new Worker(workerUrl)
    const answer = (type: string): Promise<Recorded> =>
      new Promise((resolve, reject) => {
        worker.onmessage = ({
          data,
        }: MessageEvent<Recorded | { readonly type: "failed"; readonly message: string }>) => {
          if (data.type === "failed") reject(new Error(data.message))
          else if (data.type === type) resolve(data)
        }
      })
    let now = 0
    const waitForGap = async (): Promise<void> => {
      for (const goal = now + gap; now <= goal; await new Promise(requestAnimationFrame)) {
        worker.postMessage({ type: "frame", watch: [] })
        now = (await answer("frame")).now
      }
    }
    worker.postMessage({ type: "boot", id: 0, seed, topology: { nodes: 5 }, workers: 2 })
    await answer("booted")
    worker.postMessage({ type: "pace", playing: true, speed: 300 })
    for (const action of actions) {
      await waitForGap()
      worker.postMessage({ type: "act", action })
    }
    await waitForGap()
    await waitForGap()
    worker.postMessage({ type: "pace", playing: false, speed: 1 })
    for (let i = 0; i < 5; i++) worker.postMessage({ type: "step" })
    worker.postMessage({ type: "record" })
    const recorded = await answer("recorded")
    worker.terminate()
    return recorded
  }, run)
}

const gap = seconds(isLongRun ? 45 : 15)

const cases: readonly { readonly name: string; readonly seed: number; readonly actions: readonly Action[] }[] = [
  { name: "no faults", seed: 7, actions: [] },
  {
    name: "node faults",
    seed: 8,
    actions: [
      { type: "host/crash", host: "node-2" },
      { type: "process/hang", host: "node-4", process: "kubelet" },
      { type: "host/restart", host: "node-2" },
      { type: "process/resume", host: "node-4", process: "kubelet" },
    ],
  },
  {
    name: "network and control plane faults",
    seed: 9,
    actions: [
      { type: "link/partition", host: "node-1" },
      { type: "process/kill", host: "control-plane", process: "kube-apiserver" },
      { type: "link/heal", host: "node-1" },
      { type: "host/hang", host: "node-5" },
      { type: "process/kill", host: "control-plane", process: "etcd" },
    ],
  },
]

for (const { name, seed, actions } of sample(cases))
  test(`two web workers and one Node thread compute the same history: ${name} @medium`, async ({ page }) => {
    // Open the mock engine's page, because it has the site's origin and starts no cluster of its own.
    await openMockEngine(page)
    const script = readdirSync("e2e/output/site/assets").find((file) => file.startsWith("engine.worker"))
    const { recording, now, hash } = await record(page, { workerUrl: `/assets/${script}`, seed, actions, gap })
    expect(now).toBeGreaterThan(gap)
    expect((recording as unknown as Recording).inputs).toHaveLength(actions.length)
    const replayed = replay(recording as unknown as Recording, now as Micros)
    expect("error" in replayed ? replayed.error : replayed.hash()).toBe(hash)
  })
