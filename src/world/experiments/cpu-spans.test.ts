import { describe, expect, test } from "vitest"
import type { CpuSpan } from "../../core/sim/types.ts"
import type { ExperimentSource } from "./contract.ts"
import { runSource, podWith, sourceWith, webService } from "./fixtures/runs.ts"

const plainExperiment = { duration: "5s", settings: { n: { max: 1 } } }
const microsOf = ({ from, until }: CpuSpan): number => Math.round((until - from) * 1e6)
const spansOf = (source: ExperimentSource): readonly CpuSpan[] =>
  runSource(source).cpuSpans.get("pods/default/web") ?? []

// Since profile 6, a server's requests run in a thread pool.
describe.each([4, 6])("on profile %i", (profile) => {
  const limitedTo = (cpu: string, fields: object = {}): ExperimentSource =>
    sourceWith(
      [podWith("web", { env: [{ name: "CPU_MS", value: "40" }], resources: { limits: { cpu } } }), webService],
      {
        cluster: { profile, nodes: 1 },
        traffic: [{ name: "users", to: "svc/web", rps: 1, arrivals: "even" }],
        experiment: { ...plainExperiment, rows: [{ label: "CPU", throttling: "web" }] },
        ...fields,
      },
    )

  test("a request runs for its quota, and waits for the next period @medium", () => {
    const spans = spansOf(limitedTo("100m"))
    const firstRequest = spans.slice(0, spans.findIndex(({ until }, i) => spans[i + 1]?.from !== until) + 1)
    expect(firstRequest.filter(({ state }) => state === "Running").map(microsOf)).toEqual([
      10_000, 10_000, 10_000, 10_000,
    ])
    const waits = firstRequest.filter(({ state }) => state === "Throttled")
    expect(waits.map(({ until }) => Math.round(until * 1e6) % 100_000)).toEqual([0, 0, 0])
  })

  test.each(["500m", "1"])("with a limit of %s, it runs in one piece @medium", (cpu) => {
    const spans = spansOf(limitedTo(cpu)).slice(0, 4)
    expect(new Set(spans.map((span) => `${span.state} ${microsOf(span)}`))).toEqual(new Set(["Running 40000"]))
  })

  test("work ends with its machine @medium", () => {
    const timeline = [{ name: "crash", at: "1s", fault: { kind: "NodeCrash", target: { names: ["node-1"] } } }]
    const { cpuSpans, result } = runSource(limitedTo("10m", { timeline }))
    expect(cpuSpans.get("pods/default/web")?.at(-1)?.until).toBeLessThan((result.history?.from ?? 0) + 1.2)
  })

  test("recording changes no result @medium", () => {
    const plain = runSource(limitedTo("100m", { experiment: plainExperiment }))
    expect(plain.cpuSpans.size).toBe(0)
    expect(runSource(limitedTo("100m")).result).toEqual(plain.result)
  })
})
