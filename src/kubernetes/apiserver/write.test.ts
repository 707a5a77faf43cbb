import { describe, expect, it } from "vitest"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { requestInfo } from "../../core/api/path.ts"
import type { ApiObject, Status } from "../../core/api/meta.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { LeaseId, Revision } from "../etcd/key-value.ts"
import type { ServerCall } from "./server-calls.ts"
import { readConfig } from "./config.ts"
import type { HandlerResult } from "./exchange.ts"
import { serveRequest } from "./pipeline.ts"
import { resourcesOf } from "./resources.ts"
import { takeSnapshot } from "./access/snapshot.ts"

const path = "/apis/coordination.k8s.io/v1/namespaces/default/leases/a"
const stored = (holderIdentity: string): ApiObject =>
  ({
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: { name: "a", namespace: "default", uid: "u", creationTimestamp: "2026-01-01T12:00:00Z" },
    spec: { holderIdentity },
  }) as ApiObject
const at = (object: ApiObject, resourceVersion: string): ApiObject => ({
  ...object,
  metadata: { ...object.metadata, resourceVersion },
})

/**
 * Serves one request on a server whose cache may lag etcd, as happens with several API servers. Returns the types of
 * the calls that the request made to the server, and the result.
 */
function serve(
  method: "PUT" | "DELETE",
  body: object | undefined,
  cache: ApiObject | null,
  etcd: { value: ApiObject; revision: number },
): { asked: string[]; answer: HandlerResult | Status } {
  const headers = {}
  const request = deepFreeze({
    method,
    path,
    headers,
    user: { name: "me", groups: [] },
    ...(body ? { body } : {}),
  }) as never
  const flow = serveRequest(
    { resources: resourcesOf(builtinRegistry), admission: [] },
    {
      request,
      info: requestInfo(method, path),
      config: readConfig({ authorizers: ["AlwaysAllow"] }, "10.0.0.10"),
      definitions: [],
      access: takeSnapshot({}),
    },
  )
  const kvs = [
    deepFreeze({
      key: "k",
      value: etcd.value as never,
      modRevision: etcd.revision as Revision,
      createRevision: 1 as Revision,
      version: 1,
      lease: 0 as LeaseId,
    }),
  ]
  const calls: string[] = []
  let step = flow.next()
  while (!step.done) {
    const call = step.value as ServerCall
    calls.push(call.type === "etcd" ? call.request.type : call.type)
    step = flow.next(resultOf(call))
  }
  return { asked: calls, answer: step.value }

  function resultOf(call: ServerCall): unknown {
    if (call.type === "cached") return cache
    if (call.type !== "etcd") return 0
    if (call.request.type === "range") return { header: { revision: etcd.revision }, kvs, count: 1, more: false }
    const [compare] = (call.request as unknown as { compare: { operand: number }[] }).compare
    const succeeded = compare?.operand === etcd.revision
    return {
      header: { revision: etcd.revision + 1 },
      succeeded,
      responses: [succeeded ? { type: "put", previous: null } : { type: "range", kvs }],
    }
  }
}

describe("a write on a server with a stale cache", () => {
  const old = at(stored("x"), "5")
  const etcd = { value: stored("y"), revision: 7 }

  it("is not rejected based on the cache alone", () => {
    const { asked: calls, answer: response } = serve("PUT", at(stored("z"), "7"), old, etcd)
    expect(response).toMatchObject({
      code: 200,
      body: { metadata: { resourceVersion: "8" }, spec: { holderIdentity: "z" } },
    })
    expect(calls.filter((type) => type !== "sleep" && type !== "step" && type !== "instant")).toEqual([
      "work",
      "cached",
      "range",
      "txn",
    ])
    expect(serve("DELETE", undefined, null, etcd).answer).toMatchObject({ code: 200 })
  })

  it("is not treated as a no-op based on the cache alone", () => {
    expect(serve("PUT", at(stored("x"), "5"), old, etcd).answer).toMatchObject({ code: 409 })
    expect(serve("PUT", at(stored("y"), "7"), old, etcd).answer).toMatchObject({
      code: 200,
      body: { metadata: { resourceVersion: "7" } },
    })
  })

  it("is retried after a conflict in etcd", () => {
    const { asked: calls, answer: response } = serve("DELETE", undefined, old, etcd)
    expect(response).toMatchObject({ code: 200, body: { status: "Success" } })
    expect(calls.filter((type) => type === "txn").length).toBe(2)
  })

  it("needs one etcd request if the cache is current", () => {
    const { asked: calls } = serve("PUT", at(stored("z"), "7"), at(stored("y"), "7"), etcd)
    expect(calls).toEqual(["sleep", "step", "work", "cached", "instant", "txn"])
  })
})
