import { expect, test } from "vitest"
import { awk } from "./awk.ts"
import { commandOfFilter } from "../filter.ts"

const table = "NAME READY STATUS\nweb-1  1/1  Running\nweb-2  0/1  Pending\ndb-0   1/1  Running\n"

function run(...args: readonly string[]): string {
  const result = commandOfFilter("awk", awk)(args, { input: table } as never)
  return result.type === "done" ? result.output + result.errors + (result.code === 0 ? "" : `exit ${result.code}`) : ""
}

// The expected output is from mawk.
test.each([
  [["{print $1}"], "NAME\nweb-1\nweb-2\ndb-0\n"],
  [["NR>1 {print $1, $3}"], "web-1 Running\nweb-2 Pending\ndb-0 Running\n"],
  [['NR > 1 && $3 == "Running" { print $1 ": " $NF }'], "web-1: Running\ndb-0: Running\n"],
  [["NR<3 {print match($1, /b-[0-9]/), RSTART, RLENGTH}"], "0 0 -1\n3 3 3\n"],
  [["/Running/,/Pending/ {print NR}"], "2\n3\n4\n"],
  [["/web-1/,/Running/ {print NR}"], "2\n"],
  [["/web/"], "web-1  1/1  Running\nweb-2  0/1  Pending\n"],
  [["!/web/ {print NR}"], "1\n4\n"],
  [["$2 ~ /^0/ {print $0}"], "web-2  0/1  Pending\n"],
  [["-F", "/", "NR==2{print $2}"], "1  Running\n"],
  [["-F-", 'BEGIN { print "start" } NR==2 {print $2; print NF} END { print NR }'], "start\n1  1/1  Running\n2\n4\n"],
  [['NR<3 {print "a\\tb", 3}'], "a\tb 3\na\tb 3\n"],
])("%j", (args, result) => {
  expect(run(...args)).toBe(result)
})

test("reports the features that are not simulated @medium", () => {
  expect(run('{print $1 > "names"}')).toMatch(/^awk: redirecting output is not simulated/)
  expect(run("{getline}")).toMatch(/^awk: getline is not simulated/)
  expect(run("BEGIN {while (1) n++}")).toMatch(/^awk: a computation this long is not simulated/)
})

test("limits its output when a long line is printed repeatedly", () => {
  const result = commandOfFilter("awk", awk)([`{print ${"$0, ".repeat(200)}$0}`], {
    input: `${"x".repeat(900_000)}\n`,
  } as never)
  expect(result.type === "done" && result.output.length).toBeLessThan(1_000_000)
})
