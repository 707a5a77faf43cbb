import { once } from "node:events"
import { createServer } from "node:https"
import type { AddressInfo } from "node:net"
import { json } from "node:stream/consumers"
import { setTimeout as delay } from "node:timers/promises"
import { afterAll, beforeAll, expect, test } from "vitest"
import { isLoopback } from "../../kubernetes/apiserver/admission/dynamic/local-webhook.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { makeCertificates } from "./certificates.ts"
import { Serving } from "./fixtures/serving.ts"

const certificates = await makeCertificates()
const base64 = (text: string): string => Buffer.from(text).toString("base64")
const configMaps = "/api/v1/namespaces/default/configmaps"
let serving: Serving
let calls = 0

/** The `response` of each path's review. */
const handlers: Readonly<Record<string, (request: JsonObject) => object | Promise<object>>> = {
  "/deny": () => ({ allowed: false, status: { message: "not today" } }),
  "/mutate": async () => {
    // A real webhook takes time, and reads from the API server meanwhile.
    await delay(200)
    const value = { read: textAt((await serving.request("/api/v1/namespaces/default")).body, "kind") }
    return {
      allowed: true,
      patchType: "JSONPatch",
      patch: base64(JSON.stringify([{ op: "add", path: "/data", value }])),
    }
  },
  "/hang": () => new Promise(() => undefined),
  "/convert": (request) => ({
    result: { status: "Success" },
    convertedObjects: listAt(request, "objects").map(({ size, count, ...object }) => ({
      ...object,
      apiVersion: request["desiredAPIVersion"],
      ...(size === undefined ? { size: count } : { count: size }),
    })),
  }),
}

const server = createServer({ key: certificates.key, cert: certificates.certificate }, (incoming, outgoing) => {
  calls++
  const handler = handlers[incoming.url?.split("?")[0] ?? ""]
  if (!handler) return void outgoing.writeHead(307, { location: "/deny" }).end("moved")
  void json(incoming).then(async (body) => {
    const { request, ...review } = body as { readonly request: JsonObject }
    outgoing.end(JSON.stringify({ ...review, response: { uid: request["uid"], ...(await handler(request)) } }))
  })
})
await once(server.listen(0, "127.0.0.1"), "listening")
const { port } = server.address() as AddressInfo
const clientConfig = (path: string, ca = certificates.authority, host = "127.0.0.1") => ({
  url: `https://${host}:${port}${path}`,
  caBundle: base64(ca),
})

const openAPIV3Schema = { type: "object", "x-kubernetes-preserve-unknown-fields": true }
const definition = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "widgets.example.com" },
  spec: {
    group: "example.com",
    scope: "Cluster",
    names: { kind: "Widget", plural: "widgets" },
    versions: ["v1", "v2"].map((name) => ({ name, served: true, storage: name === "v1", schema: { openAPIV3Schema } })),
    conversion: {
      strategy: "Webhook",
      webhook: { conversionReviewVersions: ["v1"], clientConfig: clientConfig("/convert") },
    },
  },
}
const widget = { apiVersion: "example.com/v1", kind: "Widget", metadata: { name: "a" }, size: 3 }
const manifestOf = (object: object) => ({ source: "crds", text: JSON.stringify(object) })

beforeAll(async () => {
  serving = await Serving.start({ speed: "max", localWebhooks: true, manifests: [widget, definition].map(manifestOf) })
})

afterAll(async () => {
  await serving.stop()
  server.close().closeAllConnections()
})

let webhookCount = 0

/** Creates a ConfigMap that only a new webhook with this `clientConfig` matches. */
async function admit(config: object, { timeoutSeconds = 20, cluster = serving } = {}): Promise<JsonObject> {
  const name = `hook-${++webhookCount}`
  const webhook = {
    name: "test.example.com",
    clientConfig: config,
    timeoutSeconds,
    admissionReviewVersions: ["v1"],
    sideEffects: "None",
    objectSelector: { matchLabels: { name } },
    rules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["configmaps"] }],
  }
  const configurations = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations"
  await cluster.request(configurations, { method: "POST", body: { metadata: { name }, webhooks: [webhook as never] } })
  // A list waits for the watch cache, from which admission reads its configuration.
  await cluster.request(configurations)
  return (await cluster.request(configMaps, { method: "POST", body: { metadata: { name, labels: { name } } } })).body
}

test("a preloaded object is served in another version through a conversion webhook", async () => {
  const { body } = await serving.request("/apis/example.com/v2/widgets/a")
  expect(body).toMatchObject({ apiVersion: "example.com/v2", count: 3 })
})

test("a manifest that the server refuses stops the start @medium", async () => {
  await expect(Serving.start({ manifests: [manifestOf(widget)] })).rejects.toThrow(
    /^crds: .*no matches for kind "Widget"/,
  )
})

test("a slow webhook that reads from the cluster mutates an object, also at full speed", async () => {
  expect(await admit(clientConfig("/mutate"))).toMatchObject({ data: { read: "Namespace" } })
})

test("as with envtest, the bundle may hold the server's own certificate, and the path a double slash", async () => {
  const { message } = await admit(clientConfig("//deny", certificates.certificate, "localhost"))
  expect(message).toBe('admission webhook "test.example.com" denied the request: not today')
})

test("nothing is sent to a server that the bundle does not vouch for @medium", async () => {
  const before = calls
  // This authority has the same name, but another key.
  for (const bundle of [(await makeCertificates()).authority, ""])
    expect((await admit(clientConfig("/deny", bundle)))["message"]).toContain("certificate signed by unknown authority")
  expect((await admit(clientConfig("/deny", "nonsense")))["message"]).toContain("unable to load root certificates")
  expect(calls).toBe(before)
})

test("a call times out, and follows no redirect @slow", async () => {
  expect((await admit(clientConfig("/hang"), { timeoutSeconds: 1 }))["message"]).toMatch(/context deadline exceeded$/)
  expect((await admit(clientConfig("/redirect")))["message"]).toContain('an error on the server ("moved")')
})

test("without the option, no call leaves the simulation, and the error names the flag @medium", async () => {
  const [cluster, before] = [await Serving.start(), calls]
  const { message } = await admit(clientConfig("/deny"), { cluster, timeoutSeconds: 1 })
  await cluster.stop()
  expect(message).toContain("only with --local-webhooks")
  expect(calls).toBe(before)
})

test("only loopback hosts count as local", () => {
  const others = ["127.0.0.1.example.com", "localhost.example.com", "0.0.0.0", "192.0.2.1", "[::2]", "127.0.0.1@a"]
  const local = ["localhost", "127.0.0.1", "127.8.9.10", "[::1]"]
  expect([...others, ...local].filter(isLoopback)).toEqual(local)
})
