import { join } from "node:path"
import { expect, test } from "vitest"
import { misleads, stateDifference, verdictOf } from "./compare.ts"
import { staysOnReference } from "./limits.ts"
import { bootCluster, replay } from "./replay.ts"
import { readSession, seedsIn } from "./session.ts"

const folder = join(import.meta.dirname, "recorded")
const cluster = await bootCluster()

test.each(seedsIn(folder))("no command of seed %i misleads @slow", async (seed) => {
  const session = readSession(folder, seed)
  const findings = await replay(cluster, session)
  const misleading = findings.filter(({ verdict }) => misleads[verdict])
  expect(misleading.map(({ id, command, differences }) => [id, command.argv.join(" "), ...differences])).toEqual([])
  expect(findings).toHaveLength(session.steps.length)
})

test.each([
  [0, "web-x7k2p   5s", 0, "web-bcd45  12s", "same"],
  [0, "a: 1\n---\nb: 2", 0, "a: 1\nb: 2", "other output"],
  [0, "a:\n  b: 1", 0, "a:\nb: 1", "other output"],
  [0, "a: 1\n---\nb: 2", 0, "---\na: 1\nb: 2", "other output"],
  [0, "api\nweb", 0, "web\napi", "other output"],
  [0, "web-bbbbb 0/1\nweb-ccccc 1/1", 0, "web-ddddd 1/1\nweb-fffff 0/1", "same"],
  [0, "80:30080/TCP", 0, "80:31234/TCP", "other output"],
  [1, "Error from server (NotFound)", 1, "Error from server (Forbidden)", "other failure"],
  [1, "error: a", 2, "error: a", "other failure"],
  [1, "error: a", 1, "error: b", "other wording"],
  [1, "invalid", 0, "created", "wrongly accepted"],
  [1, "unknown flag: --watch", 1, "the flag --watch is not simulated", "wrongly rejected"],
  [0, "", 1, "the flag --retries is not simulated", "not simulated"],
] as const)("exit %i with %j against exit %i with %j: %s @slow", (realExit, realText, exit, text, verdict) => {
  expect(verdictOf({ exit: realExit, text: realText }, { exit, text }, "same", true)).toBe(verdict)
})

test("a refusal misleads if the command changed an object @slow", () => {
  expect(verdictOf({ exit: 0, text: "" }, { exit: 1, text: "not simulated" }, "same", false)).toBe("other state")
})

test("two failures differ by their standard output @slow", () => {
  const real = { exit: 1, text: "+a", stdout: "+a" }
  expect(verdictOf(real, { exit: 1, text: "+b", stdout: "+b" }, "same", true)).toBe("other failure")
})

test("objects differ by their finalizers, but not by their UIDs @slow", () => {
  const real = { kind: "Secret", metadata: { name: "a", uid: "1", finalizers: ["orphan"] } }
  expect(stateDifference([real], [{ kind: "Secret", metadata: { name: "a", uid: "2" } }])).toEqual([
    "- Secret/a.metadata.finalizers.0=orphan",
  ])
})

test.each(["get pods -show-labels", "get pods --server=other", "apply -f https://example.com/a", "apply -f ../a"])(
  "the real kubectl is not given %s @slow",
  (line) => {
    expect(staysOnReference(line.split(" "))).toBe(false)
  },
)
