import * as fc from "fast-check"
import { expect, test } from "vitest"
import { loadSeries, runScript, unlimitedStorage } from "../../dev/testing/promql-script.ts"
import { complete } from "./complete.ts"
import { formatSeries } from "./labels.ts"
import { instantQuery, rangeQuery } from "./query.ts"

const storage = unlimitedStorage()
for (const row of [
  'hits_total{pod="a"} 0+60x10',
  'hits_total{pod="b"} 0+120x7 120+120x2',
  'owner{pod="a", app="web"} 1x10',
  'owner{pod="b", app="web"} 1x8 stale',
  'latency_bucket{le="1"} 50x10',
  'latency_bucket{le="3"} 90x10',
  'latency_bucket{le="+Inf"} 100x10',
  "old 1x5",
])
  loadSeries(storage, 60_000, row)

function answer(query: string): string {
  const result = instantQuery(storage, query, 600_000)
  if (!result.ok) return result.error.replace(" parse error:", "")
  if (result.value.type === "matrix") return result.value.series.map(({ values }) => values.join(" ")).join("; ")
  if (result.value.type !== "vector") return String(result.value.value)
  return result.value.samples.map(({ labels, value }) => `${formatSeries(labels)} ${value}`).join("; ")
}

test.each([
  ["-2^2", "-4"],
  ["2^3^2 - 2^-1 * 4", "510"],
  ["2. + 0X1f + 1_000 + 1m # comment", "1093"],
  [String.raw`"\xc3\xa9\u00e9\""`, 'éé"'],
  ["rate(hits_total[5m])", '{pod="a"} 1; {pod="b"} 2'],
  ['hits_total{pod="a"}[2m]', "540 600"],
  ['hits_total{pod=~"a|c"} - hits_total offset 1m', '{pod="a"} 60'],
  ["sum(hits_total @ 60)[4m:2m]", "180 180"],
  ["old", ""],
  ["count(days_in_month(vector(Inf)) + day_of_year(vector(NaN)) + sin(vector(1e300)))", "{} 1"],
  ["old offset 1ms", "old 1"],
  ["hits_total * on (pod) group_left (app) owner", '{app="web", pod="a"} 600'],
  ["hits_total unless ignoring (app) owner", 'hits_total{pod="b"} 360'],
  ["400 < hits_total", 'hits_total{pod="a"} 600'],
  ["bottomk(1, hits_total)", 'hits_total{pod="b"} 360'],
  ["histogram_quantile(0.7, latency_bucket)", "{} 2"],
  ['absent(up{job="a", pod=~"b"})', '{job="a"} 1'],
  [
    'sum by (__proto__, constructor) (label_replace(owner, "__proto__", "${x}$2", "app", "(?P<x>.).*"))',
    '{__proto__="w"} 1',
  ],
])("%s is %s", (query, expected) => expect(answer(query)).toBe(expected))

test.each([
  ["rate(up)", '1:6: expected type range vector in call to function "rate", got instant vector'],
  ["1 +\n rat(up[5m])", '2:2: unknown function with name "rat"'],
  ["sum(up", "1:7: unclosed left parenthesis"],
  ["up{job=web}", '1:8: unexpected identifier "web" in label matching, expected string'],
  ['up{job="web}', "1:8: unterminated quoted string"],
  ['up{job=~"("}', "1:4: error parsing regexp: missing closing ): `(`"],
  ["up by (job)", "1:4: unexpected <by>"],
  ["sum(up)[5m]", "1:8: ranges only allowed for vector selectors"],
  ["1 > 2", "1:3: comparisons between scalars must use BOOL modifier"],
  ["hits_total + on () owner", "multiple matches for labels: many-to-one matching must be explicit"],
  ["owner + on () hits_total", "found duplicate series for the match group {} on the right hand-side"],
  ["limitk(1, up)", 'the experimental function "limitk" is not simulated'],
  ["histogram_sum(up)", 'function "histogram_sum" needs native histograms'],
  ["integral(up[5m])", 'the experimental function "integral" is not simulated'],
  ["up bitand 1", 'the bitwise operator "bitand" is not simulated'],
  ["up BITOR up", 'the bitwise operator "bitor" is not simulated'],
  ["1 bitxor 2", 'the bitwise operator "bitxor" is not simulated'],
  ["up[1m * 2]", 'the duration expression "1m * 2" is not simulated'],
  ["vector(1)[1y:1ms]", "too many samples"],
])("%j is refused", (query, message) => expect(answer(query)).toContain(message))

test("oversized queries are refused", () => {
  expect(answer(`${"(".repeat(900)}1${")".repeat(900)}`)).toContain("levels of nesting")
  expect(answer(`${"-".repeat(1_900)}1`)).toContain("levels of nesting")
  expect(answer("1+".repeat(5_000))).toContain("2000 tokens")
  expect(answer(`${"label_join(".repeat(40)}owner${',"app","","app","app")'.repeat(40)}`)).toContain("16384 characters")
  expect(rangeQuery(storage, "1", { startMs: 0, endMs: 20_000, stepMs: 1 })).toMatchObject({ errorType: "bad_data" })
})

test("a range query has gaps where a series is stale", () => {
  const result = rangeQuery(storage, 'owner{pod="b"}', { startMs: 480_000, endMs: 540_000, stepMs: 30_000 })
  expect(result).toMatchObject({ value: [{ values: [1, 1, undefined] }] })
})

test("any text gives a result or an error, and can be completed", async () => {
  const words =
    `owner hits_total sum topk rate time by on group_left or bool offset @ start() ( ) { } [ ] [5m] [5m:] (pod) (owner) : , - ^ > = =~ "a" " 1 5m NaN # é`.split(
      " ",
    )
  const property = fc.property(fc.array(fc.constantFrom(...words), { maxLength: 6 }), (chosen) => {
    const text = chosen.join(" ")
    expect(answer(text)).not.toContain("undefined")
    expect(complete(text, text.length, storage).to).toBe(text.length)
  })
  await fc.assert(property, { numRuns: 1_000, seed: 1 })
})

test("the runner of upstream's tests notices wrong values, labels, counts and expectations", () => {
  const cases = ["up 1", "up 1.001", "{} 1", "", "up 1\nexpect warn", "expect fail"]
  const script = ["load 1m\nup 1", ...cases.map((body) => `eval instant at 0 up\n${body}`)].join("\n\n")
  expect(runScript(script).map(({ outcome }) => outcome)).toEqual(["agrees", ...cases.slice(1).map(() => "wrong")])
})
