import { expect, test } from "vitest"
import { ApiWorld } from "../../dev/testing/apiserver.ts"

const lines = (body: unknown): string[] => (body as string).trimEnd().split("\n")

test('health endpoints return "ok", list their checks when verbose, and serve each check at its own path', () => {
  const world = new ApiWorld()
  expect(world.request("GET", "/readyz")).toEqual({
    status: 200,
    headers: { "content-type": "text/plain; charset=utf-8" },
    body: "ok",
  })
  const verbose = lines(world.request("GET", "/readyz?verbose").body)
  expect([verbose.slice(0, 4), verbose.slice(-2)]).toEqual([
    ["[+]ping ok", "[+]log ok", "[+]etcd ok", "[+]etcd-readiness ok"],
    ["[+]shutdown ok", "readyz check passed"],
  ])
  expect(lines(world.request("GET", "/livez?verbose=1&exclude=etcd&exclude=nope").body)).toEqual(
    expect.arrayContaining([
      "[+]etcd excluded: ok",
      'warn: some health checks cannot be excluded: no matches for "nope"',
      "livez check passed",
    ]),
  )
  expect(world.request("GET", "/readyz/etcd").body).toBe("ok")
  expect(world.request("GET", "/readyz/nope")).toMatchObject({ status: 404, body: "404 page not found\n" })
})

test("without etcd the server is unhealthy and names the failed checks", () => {
  const world = new ApiWorld()
  world.fault("etcd", "process/stop")
  const { status, body } = world.request("GET", "/readyz")
  expect([status, lines(body).filter((line) => !line.startsWith("[+]"))]).toEqual([
    500,
    ["[-]etcd failed: reason withheld", "[-]etcd-readiness failed: reason withheld", "readyz check failed"],
  ])
  expect(lines(world.request("GET", "/livez?exclude=etcd&verbose").body).at(-1)).toBe("livez check passed")
  expect(world.request("GET", "/livez/etcd")).toMatchObject({
    status: 500,
    body: expect.stringMatching(/^internal server error: error getting data from etcd: /) as string,
  })
})
