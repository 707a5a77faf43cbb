import { readFileSync } from "node:fs"
import { assert, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { parseSaved } from "../cluster/recording/read.ts"
import { writeSaved } from "../cluster/recording/write.ts"
import type { ExperimentSource } from "./contract.ts"
import { runSource, podWith, sourceWith, webService } from "./fixtures/runs.ts"
import { bootedCheckpoint, findWarmUp, warmUpOf } from "./warm-up.ts"
import { loadExperimentSource } from "./read-experiment.ts"

const readInput = (name: string): string => readFileSync(`e2e/inputs/experiments/${name}`, "utf8")

test("the start-up time does not move the first scaling, and slow Pods are ready at the start @slow", () => {
  const { file, files } = loadExperimentSource("delay.yaml", readInput)
  const source = { file, files: { ...files, [file]: files[file]?.replace("duration: 3m", "duration: 1m") ?? "" } }
  const runs = [0, 5, 10, 20, 25, 90, 120].map((start) => {
    const { history } = runSource(source, { start }).result
    const [wanted, ready] = history?.plots ?? []
    const scaledAt = wanted?.points.find(([, replicas]) => Number(replicas) > 2)?.[0]
    return { from: history?.from, scaledAt, ready: ready?.points[0]?.[1] }
  })
  expect(runs[0]?.scaledAt).toBeDefined()
  expect(runs).toEqual(runs.map(() => ({ ...runs[0], ready: 2 })))
})

const unready = sourceWith([podWith("web", { readinessProbe: { tcpSocket: { port: 1 } } })])

test("the clock starts after the warm-up even without ready Pods, and the recording keeps it @medium", () => {
  const { result, saved } = runSource(unready, {}, { warmUp: seconds(7), seed: 9 })
  expect(result.history).toMatchObject({ from: 68, until: 73 })
  const text = JSON.stringify(writeSaved(saved))
  const read = parseSaved(text)
  assert(read.ok)
  expect(read.value.branches[0]?.inputs).toMatchObject([{ at: seconds(61), body: { warmUp: seconds(7) } }])
  expect(parseSaved(text.replace('"warmUp":', '"warmUp":-')).ok).toBe(false)
})

test("Pods that never become ready count as a minute @medium", () => {
  expect(warmUpOf(unready)).toBe(seconds(62))
})

test("a value whose Pods never become ready does not delay the others @medium", () => {
  const pod = podWith("web", { resources: { requests: { cpu: "{{ n * 3 }}" } } })
  expect(warmUpOf(sourceWith([pod]))).toBeLessThan(seconds(10))
})

test("the delays of two settings add up @medium", () => {
  const pod = podWith(
    "web",
    {
      env: [{ name: "START_SECONDS", value: "{{ n }}" }],
      readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 },
    },
    { initContainers: [{ name: "wait", image: "busybox", command: ["sleep", "{{ init }}"] }] },
  )
  const experiment = { duration: "5s", settings: { n: { max: 20 }, init: { max: 20 } } }
  expect(warmUpOf(sourceWith([pod], { experiment }))).toBeGreaterThan(seconds(42))
})

function countTrials(source: ExperimentSource): number {
  const search = findWarmUp(source)
  let count = 0
  for (let step = search.next(); !step.done; step = search.next(step.value && bootedCheckpoint(step.value)))
    if (step.value) count++
  return count
}

test("each distinct setup is tried once @medium", () => {
  const varied = sourceWith([podWith("web-{{ n }}")])
  expect([sourceWith([]), sourceWith([podWith("fixed")]), varied, varied].map(countTrials)).toEqual([0, 1, 2, 0])
})

test("users from outside have an address at the start, and a missing entrance is a mistake @slow", () => {
  const backend = { service: { name: "web", port: { number: 80 } } }
  const ingress = {
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    metadata: { name: "web" },
    spec: { ingressClassName: "nginx", rules: [{ http: { paths: [{ path: "/", pathType: "Prefix", backend }] } }] },
  }
  const fields = {
    addons: ["ingress-nginx"],
    traffic: [{ name: "users", to: "ingress/web", rps: 4 }],
    goals: [{ name: "served", expect: "n > 0 && traffic('users').failed == 0" }],
  }
  for (const seed of [1, 2, 3]) {
    const { result } = runSource(sourceWith([podWith("web"), webService, ingress], fields), {}, { seed })
    expect(result).toMatchObject({ problems: [], goals: [{ isMet: true }] })
  }
  expect(runSource(sourceWith([], fields)).result.problems).toEqual([expect.stringContaining("cannot start")])
})
