import { expect, it } from "vitest"
import { candidatesOf, inHosts, parseResolvConf, roundsOf } from "./resolver.ts"

const pods = parseResolvConf(
  "search default.svc.cluster.local svc.cluster.local cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n",
)

it("parses /etc/resolv.conf", () => {
  expect(pods).toEqual({
    servers: ["10.96.0.10"],
    search: ["default.svc.cluster.local", "svc.cluster.local", "cluster.local"],
    ndots: 5,
  })
  expect(
    parseResolvConf(
      "search a\nsearch b\nnameserver 1.1.1.1 # the first\nnameserver 2.2.2.2\nnameserver 3.3.3.3\nnameserver 4.4.4.4\noptions ndots:99",
    ),
  ).toEqual({ servers: ["1.1.1.1", "2.2.2.2", "3.3.3.3"], search: ["b"], ndots: 15 })
  expect(parseResolvConf("")).toEqual({ servers: [], search: [], ndots: 1 })
})

it("tries the search list first unless the name has at least ndots dots", () => {
  expect(candidatesOf("web", pods)).toEqual([
    "web.default.svc.cluster.local",
    "web.svc.cluster.local",
    "web.cluster.local",
    "web",
  ])
  expect(candidatesOf("a.b.c.d.e.f", pods)[0]).toBe("a.b.c.d.e.f")
  expect(candidatesOf("web.", pods)).toEqual(["web"])
})

it("waits for each server in turn with glibc, and for all at once with musl", () => {
  const glibc = roundsOf(["a", "b"], pods, false)
  expect(glibc).toEqual(["a", "b", "a", "b"].map((server) => ({ servers: [server], waitMicros: 5_000_000 })))
  const musl = roundsOf(["a", "b"], { ...pods, timeoutSeconds: 2, attempts: 4 }, true)
  expect(musl).toEqual(Array.from({ length: 4 }, () => ({ servers: ["a", "b"], waitMicros: 500_000 })))
})

it("finds a name in /etc/hosts", () => {
  const hosts = "# managed\n127.0.0.1\tlocalhost\n10.1.2.3\tfoo.local\tbar # two names\n::1 six\n"
  expect(["foo.local", "bar", "six", "nobody"].map((name) => inHosts(hosts, name))).toEqual([
    "10.1.2.3",
    "10.1.2.3",
    undefined,
    undefined,
  ])
})
