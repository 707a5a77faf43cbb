import { beforeAll, expect, test } from "vitest"
import { Laptop } from "../../../../dev/testing/laptop.ts"

const laptop = new Laptop()
const imports =
  'import { collectDefaultMetrics, Counter, Gauge, Histogram, register, Registry, Summary } from "prom-client"'
const run = (source: string): string => laptop.exec("cat > main.mjs; node main.mjs", 10, `${imports}\n${source}`)

beforeAll(() => void laptop.exec("npm install prom-client"))

// prom-client 15.1.3 prints the same as this snapshot.
test("the text format and the errors are those of the package", () => {
  const program = String.raw`
    register.setDefaultLabels({ app: "shop" })
    const counter = new Counter({ name: "orders_total", help: "Orders\nplaced", labelNames: ["kind", "code"] })
    counter.inc({ code: 200, kind: 'a"b' })
    counter.labels('a"b', "200").inc(2)
    counter.inc({ kind: "removed" })
    counter.remove({ kind: "removed" })
    const gauge = new Gauge({ name: "queue", help: "Queue", async collect() { this.dec(2) } })
    gauge.set(5)
    new Gauge({ name: "queue", help: "Elsewhere", registers: [new Registry()] })
    const histogram = new Histogram({ name: "seconds", help: "Time", labelNames: ["path"], buckets: [0.5, 1] })
    const summary = new Summary({ name: "size", help: "Size", percentiles: [0.01, 0.5, 0.7, 0.99] })
    for (const value of [0, 0.5, 1, 1, 4]) histogram.labels("/").observe(value), summary.observe(value)
    console.log(await register.metrics())
    for (const mistake of [
      () => counter.inc(-1),
      () => counter.inc({ user: 1 }),
      () => counter.labels("a"),
      () => gauge.set("1"),
      () => histogram.observe({ path: "/" }),
      () => new Counter({ name: "a" }),
      () => new Counter({ name: "a-b", help: "A" }),
      () => new Counter({ name: "queue", help: "A" }),
      () => new Histogram({ name: "a", help: "A", labelNames: ["le"] }),
    ]) try { mistake() } catch (error) { console.log(String(error)) }`
  expect(run(program)).toMatchInlineSnapshot(`
    "# HELP orders_total Orders\\nplaced
    # TYPE orders_total counter
    orders_total{code="200",kind="a\\"b",app="shop"} 3

    # HELP queue Queue
    # TYPE queue gauge
    queue{app="shop"} 3

    # HELP seconds Time
    # TYPE seconds histogram
    seconds_bucket{le="0.5",app="shop",path="/"} 2
    seconds_bucket{le="1",app="shop",path="/"} 4
    seconds_bucket{le="+Inf",app="shop",path="/"} 5
    seconds_sum{app="shop",path="/"} 6.5
    seconds_count{app="shop",path="/"} 5

    # HELP size Size
    # TYPE size summary
    size{quantile="0.01",app="shop"} 0
    size{quantile="0.5",app="shop"} 0.8333333333333333
    size{quantile="0.7",app="shop"} 2
    size{quantile="0.99",app="shop"} 4
    size_sum{app="shop"} 6.5
    size_count{app="shop"} 5

    Error: It is not possible to decrease a counter
    Error: Added label "user" is not included in initial labelset: [ 'kind', 'code' ]
    Error: Invalid number of arguments (1): "a" for label names (2): "kind, code".
    TypeError: Value is not a valid number: 1
    TypeError: Value is not a valid number: undefined
    Error: Missing mandatory help parameter
    Error: Invalid metric name
    Error: A metric with the name queue has already been registered.
    Error: le is a reserved label keyword
    [0]"
  `)
})

test("a timer measures simulated time, and a summary's window slides", () => {
  const output = run(`
    const sleep = (millis) => new Promise((resolve) => setTimeout(resolve, millis))
    const summary = new Summary({ name: "s", help: "S", percentiles: [0.99], maxAgeSeconds: 2, ageBuckets: 2 })
    summary.observe(100)
    await sleep(100)
    const end = summary.startTimer()
    await sleep(3050)
    end()
    console.log(await register.metrics())`)
  expect(output).toMatch(/s\{quantile="0.99"\} 3\.0\d*\ns_sum 103\.0\d*\ns_count 2/)
})

test("a summary's percentiles stay close after its observations are merged", () => {
  const output = run(`
    const summary = new Summary({ name: "s", help: "S", percentiles: [0.5, 0.99] })
    for (let i = 0; i < 1000; i++) summary.observe((i * 387) % 1000)
    console.log(...(await summary.get()).values.slice(0, 2).map(({ value }) => Math.round(value / 10)))`)
  expect(output).toBe("50 99\n[0]")
})

test("default metrics follow the process's memory, and name what is missing", () => {
  const output = run(`
    collectDefaultMetrics({ prefix: "shop_" })
    globalThis.kept = Buffer.alloc(20 * 1024 * 1024)
    setTimeout(async () => console.log(await register.metrics()), 100)`)
  expect(output).toContain(`\nshop_nodejs_heap_size_used_bytes ${20 * 1024 * 1024}\n`)
  expect(output).toContain("garbage collection are not simulated")
})
