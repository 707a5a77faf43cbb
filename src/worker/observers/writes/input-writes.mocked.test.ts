import { expect, test, vi } from "vitest"
import { InputWrites, noWrites } from "./input-writes.ts"

const listeners = vi.hoisted((): ((write: object) => void)[] => [])

vi.mock("./write-watch.ts", () => ({
  WriteWatch: class {
    constructor(_: unknown, onWrite: (write: object) => void) {
      listeners.push(onWrite)
    }
    follow = vi.fn()
    changed = vi.fn()
  },
}))

function summaryOf(...writes: readonly object[]) {
  const summary = noWrites()
  const hosts = ["laptop", "node-1"].map((name) => ({ spec: { name } }))
  new InputWrites({ cause: 1, hosts } as never, () => summary).changed(undefined)
  for (const write of writes) listeners.at(-1)?.(write)
  return summary
}

const file = (key: string, host = 1) => ({ type: "disk", key, host })
const request = (method: string, path: string, body = {}, client = "terminal") => ({
  type: "request",
  client,
  payload: { method, path: `/api/v1/namespaces/shop/${path}`, headers: {}, body },
})
const interactive = request("POST", "pods", { spec: { containers: [{ stdin: true }] } })

test.each([
  ["no write", [], "nothing"],
  [
    "a manifest, a script and a tool's settings",
    ["/a.yaml", "/b.sh", "/.vimrc", "/tmp/c"].map((key) => file(key)),
    "draft",
  ],
  ["a manifest on a node", [file("/a.yaml", 2)], "change"],
  ["a commit", [file("/app/.git/HEAD")], "change"],
  ["a Dockerfile, and then a manifest", [file("/Dockerfile"), file("/a.yaml")], "change"],
  ["a Pod", [request("POST", "pods", { spec: { containers: [{}] } })], "change"],
  ["a debug container", [request("PATCH", "pods/a/ephemeralcontainers")], "inspection"],
  [
    "an interactive Pod and its effects",
    [interactive, request("POST", "events", {}, "kubelet"), file("/a", 2), request("DELETE", "pods/a")],
    "inspection",
  ],
  ["an interactive Pod, and then a Service", [interactive, request("POST", "services")], "change"],
])("the extent of %s", (_, writes, extent) => expect(summaryOf(...writes).extent).toBe(extent))

test("the first written object is kept, and every deleted one", () => {
  const created = request("POST", "secrets", { metadata: { name: "b" } })
  expect(summaryOf(request("DELETE", "services/a"), created, request("PUT", "secrets/c"))).toEqual({
    extent: "change",
    object: "secrets/shop/b",
    deletedObjects: new Set(["services/shop/a"]),
  })
})
