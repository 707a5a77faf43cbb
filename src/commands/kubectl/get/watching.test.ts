import { expect, test } from "vitest"
import { instant } from "../../../core/base/instant.ts"
import type { Json } from "../../../core/base/json.ts"
import { snapshotServer } from "../../../dev/testing/snapshot-server.ts"
import type { KubectlAsk } from "../../../machine/command-kit/effects.ts"
import { kubectl } from "../kubectl.ts"
import { compiledTypes } from "../discovery.ts"

const map = (name: string, resourceVersion: string): Json => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name, namespace: "default", resourceVersion, creationTimestamp: "1970-01-01T00:00:00Z" },
  data: { a: "b" },
})
const columns = ["Name", "Data", "Age"].map((name) => ({ name, priority: 0 }))
/**
 * Builds a Table with one row, as a watch event carries it. The server sends column definitions only with the first row
 * of a watch.
 */
const row = (name: string, first = false): Json => ({
  kind: "Table",
  columnDefinitions: first ? columns : null,
  rows: [{ cells: [name, 1, "5s"], object: map(name, "9") }],
})

/** Runs a command whose watch delivers these events and then ends. */
function watched(words: string, events: readonly Json[]): string {
  const store = snapshotServer([map("web", "7") as never], instant(3_000_000))
  const flow = kubectl({ argv: words.split(" ") })
  let output = ""
  const watchPaths: string[] = []
  const left = [events, "over"]
  const reply = (effect: KubectlAsk): unknown => {
    if (effect.type === "http") return store(effect.request)
    if (effect.type === "watch") watchPaths.push(effect.request.path)
    if (effect.type === "watch") return { status: 200, headers: {}, body: null }
    if (effect.type === "next") return left.shift()
    if (effect.type === "out") output += effect.text
    if (effect.type === "recall") return compiledTypes.all
    if (effect.type === "instant") return instant(3_000_000)
    return effect.type === "file" ? { problem: "no such file or directory" } : null
  }
  let step = flow.next()
  while (!step.done) step = flow.next(reply(step.value as KubectlAsk))
  return `${watchPaths.join()}\n${output}exit ${step.value}`
}

test("prints watch events as rows of one table whose columns keep their widths", () => {
  expect(
    watched("get cm -w", [
      { type: "ADDED", object: row("a-much-longer-name") },
      { type: "BOOKMARK", object: row("no") },
      { type: "MODIFIED", object: row("web") },
    ]),
  ).toBe(`/api/v1/namespaces/default/configmaps?resourceVersion=&watch=true
NAME   DATA   AGE
web    1      3s
a-much-longer-name   1      5s
web                  1      5s
exit 0`)
})

test("prints event types, skips existing objects with --watch-only, and watches one object by name", () => {
  expect(watched("get cm web --watch-only --output-watch-events", [{ type: "DELETED", object: row("web", true) }]))
    .toBe(`/api/v1/namespaces/default/configmaps?fieldSelector=metadata.name%3Dweb&resourceVersion=7&watch=true
EVENT     NAME   DATA   AGE
DELETED   web    1      5s
exit 0`)
  expect(watched("get cm -w -o name", [{ type: "ADDED", object: map("other", "8") }])).toContain(
    "configmap/web\nconfigmap/other\nexit 0",
  )
})

test("reports a watch error from the server, and refuses to watch two kinds", () => {
  expect(
    watched("get cm -w", [
      {
        type: "ERROR",
        object: {
          kind: "Status",
          apiVersion: "v1",
          status: "Failure",
          reason: "Expired",
          code: 410,
          message: "too old resource version: 1 (9)",
        },
      },
    ]),
  ).toContain("Error from server (Expired): too old resource version: 1 (9)\nexit 1")
  expect(watched("get cm,svc -w", [])).toContain("error: you may only specify a single resource type\nexit 1")
  expect(watched("get cm web web -w", [])).toMatch(
    /^web +1 .*\nweb +1 .*\nerror: you may only watch a single resource or type of resource at a time\nexit 1$/m,
  )
})
