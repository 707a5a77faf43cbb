import { existsSync, readFileSync } from "node:fs"
import { connect } from "node:net"
import { afterEach, expect, it } from "vitest"
import { serve } from "./serve.ts"
import { Serving, textOf, until, type TestResponse } from "./fixtures/serving.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"

let serving: Serving | undefined
afterEach(async () => {
  await serving?.stop()
  serving = undefined
})

const configMaps = "/api/v1/namespaces/default/configmaps"

it("is serving once its kubeconfig exists, and removes the file when it stops", async () => {
  serving = await Serving.start()
  expect(readFileSync(serving.kubeconfig, "utf8")).toContain(`server: https://127.0.0.1:${serving.port}\n`)
  expect((await serving.request("/readyz")).text).toBe("ok")
  const { kubeconfig, port } = serving
  await serving.stop()
  serving = undefined
  expect(existsSync(kubeconfig)).toBe(false)
  await expect(
    new Promise((resolve, reject) => connect(port, "127.0.0.1").on("connect", resolve).on("error", reject)),
  ).rejects.toThrow("ECONNREFUSED")
})

it("has no Node and no Pod if the topology has no worker nodes @slow", async () => {
  serving = await Serving.start({ topology: { nodes: 0 } })
  expect((await serving.request("/api/v1/nodes")).body["items"]).toEqual([])
  expect((await serving.request("/api/v1/pods")).body["items"]).toEqual([])
})

it("starts with Ready workers and a clock that matches the wall clock @slow", async () => {
  serving = await Serving.start({ topology: { nodes: 2 } })
  const { body } = await serving.request("/api/v1/nodes")
  const items = body["items"] as {
    metadata: { name: string; creationTimestamp: string }
    status: { conditions: { type: string; status: string }[] }
  }[]
  expect(
    items.map(
      ({ metadata, status }) => `${metadata.name} ${status.conditions.find(({ type }) => type === "Ready")?.status}`,
    ),
  ).toEqual(["control-plane True", "node-1 True", "node-2 True"])
  const clockLagMillis = async (): Promise<number> => {
    const request = { method: "POST", body: { metadata: { generateName: "now-" } } } as const
    const { body: made } = await serving!.request("/api/v1/namespaces", request)
    const { creationTimestamp } = made["metadata"] as { readonly creationTimestamp: string }
    return Date.now() - Date.parse(creationTimestamp)
  }
  // On a busy machine, the clock may still be catching up.
  await expect.poll(clockLagMillis).toBeLessThan(3_000)
  expect(await clockLagMillis()).toBeGreaterThan(-1_500)
})

it("streams a watch as lines of JSON, and ends the watch when the server stops", async () => {
  serving = await Serving.start()
  const watch = await serving.open(`${configMaps}?watch=true`)
  expect(watch.headers["transfer-encoding"]).toBe("chunked")
  let received = ""
  watch.setEncoding("utf8").on("data", (chunk: string) => (received += chunk))
  let ended = false
  watch.on("close", () => (ended = true)).on("error", () => {})
  await serving.request(configMaps, { method: "POST", body: { metadata: { name: "colours" } } })
  await until("the watch's event", () => received.endsWith("\n"))
  expect(JSON.parse(received)).toMatchObject({
    type: "ADDED",
    object: { kind: "ConfigMap", metadata: { name: "colours" } },
  })
  await serving.stop()
  serving = undefined
  await until("the end of the watch", () => ended)
})

it("at max speed, runs ahead while a client waits and follows the wall clock otherwise @medium", async () => {
  serving = await Serving.start({ speed: "max" })
  const from = serving.cluster.now
  await serving.request(`${configMaps}?watch=true&timeoutSeconds=600`)
  expect(serving.cluster.now - from).toBeGreaterThan(600_000_000)
  const [wall, now] = [performance.now(), serving.cluster.now]
  await new Promise((resolve) => setTimeout(resolve, 300))
  expect(serving.cluster.now - now).toBeLessThanOrEqual((performance.now() - wall + 100) * 1_000)
})

it("fails if the port is in use", async () => {
  serving = await Serving.start()
  const { port, kubeconfig } = serving
  const other = serve(
    { topology: defaultTopology, port, speed: 1, kubeconfig: `${kubeconfig}-2`, ready: () => {} },
    new AbortController().signal,
  )
  await expect(other).rejects.toThrow("EADDRINUSE")
  // The failed server must not remove the running server's kubeconfig, because two servers may be given the same path.
  expect(existsSync(kubeconfig)).toBe(true)
})

it("can be stopped during startup", async () => {
  const stop = new AbortController()
  const finished = serve(
    {
      topology: { ...defaultTopology, nodes: 200 },
      port: 0,
      speed: 1,
      kubeconfig: "/tmp/never-written",
      ready: () => {},
    },
    stop.signal,
  )
  setTimeout(() => stop.abort(), 300)
  await finished
  expect(existsSync("/tmp/never-written")).toBe(false)
})

it("accepts protobuf bodies from Go clients, and rejects malformed ones", async () => {
  serving = await Serving.start()
  const secret = "azhzAAoMCgJ2MRIGU2VjcmV0EiIKBwoBcxIAGgASDwoIcGFzc3dvcmQSA2FiYxoGT3BhcXVl"
  const send = (bytes: string): Promise<TestResponse> =>
    (serving as Serving).request("/api/v1/namespaces/default/secrets", {
      method: "POST",
      body: Buffer.from(bytes, "base64"),
      headers: {
        "content-type": "application/vnd.kubernetes.protobuf",
        accept: "application/vnd.kubernetes.protobuf,application/json",
      },
    })
  expect((await send(secret)).body).toMatchObject({
    kind: "Secret",
    metadata: { name: "s" },
    data: { password: "YWJj" },
    type: "Opaque",
  })
  expect((await send(secret.slice(0, 40))).status).toBe(415)
})

it("serves the OpenAPI v2 document as protobuf @medium", async () => {
  serving = await Serving.start()
  const { headers, text } = await serving.request("/openapi/v2", {
    headers: { accept: "application/com.github.proto-openapi.spec.v2@v1.0+protobuf" },
  })
  expect(headers["content-type"]).toBe("application/com.github.proto-openapi.spec.v2.v1.0+protobuf")
  expect(text.slice(0, 5)).toBe("\n\u00032.0")
})

it("compresses large responses for clients that accept gzip @medium", async () => {
  serving = await Serving.start()
  for (let i = 0; i < 3; i++)
    await serving.request(configMaps, {
      method: "POST",
      body: { metadata: { name: `big-${i}` }, data: { text: "x".repeat(100_000) } },
    })
  const packed = await serving.open("/api/v1/configmaps", { headers: { "accept-encoding": "gzip" } })
  expect(packed.headers["content-encoding"]).toBe("gzip")
  expect((await textOf(packed)).length).toBeLessThan(20_000)
  expect((await serving.open("/api/v1/configmaps")).headers["content-encoding"]).toBeUndefined()
  expect(
    (await serving.open("/api/v1/namespaces", { headers: { "accept-encoding": "gzip" } })).headers["content-encoding"],
  ).toBeUndefined()
})
