// How the resolvers of glibc and musl differ.
import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { candidatesOf, muslAccepts, parseResolvConf, roundsOf } from "./resolver.ts"

test("only glibc tries the search domains for a name with ndots dots", () => {
  const config = parseResolvConf("search local\noptions ndots:2\n")
  expect(candidatesOf("a.b", config, true)).toEqual(["a.b.local", "a.b"])
  expect(candidatesOf("a.b.c", config, true)).toEqual(["a.b.c"])
  expect(candidatesOf("a.b.c", config)).toEqual(["a.b.c", "a.b.c.local"])
})

test("glibc gives each server the whole timeout, and musl asks all within one", () => {
  const config = parseResolvConf("")
  const round = (wait: number, ...servers: readonly string[]) => ({ servers, waitMicros: seconds(wait) })
  expect(roundsOf(["a", "b"], config, false)).toEqual(["a", "b", "a", "b"].map((server) => round(5, server)))
  expect(roundsOf(["a", "b"], config, true)).toEqual([round(2.5, "a", "b"), round(2.5, "a", "b")])
  expect(roundsOf(["a"], parseResolvConf("options timeout:3 attempts:3"), true)).toEqual(
    [1, 1, 1].map((wait) => round(wait, "a")),
  )
})

test.each([
  ["NOERROR", "web.default.svc.cluster.local", true],
  ["NXDOMAIN", "web.default.svc.cluster.local", true],
  ["SERVFAIL", "web.default.svc.cluster.local", false],
  ["SERVFAIL", "kubernetes.io", true],
  ["REFUSED", "kubernetes.io", false],
])("whether musl accepts %s for %s", (code, name, accepts) =>
  expect(muslAccepts({ code, name } as never)).toBe(accepts),
)
