import {
  AppsV1Api,
  type Cluster,
  CoreV1Api,
  KubeConfig,
  KubernetesObjectApi,
  Log,
  makeInformer,
  PatchStrategy,
  PortForward,
  setHeaderOptions,
  Watch,
  type V1ConfigMap,
  type V1ObjectMeta,
  type V1Pod,
} from "@kubernetes/client-node"
import { PassThrough } from "node:stream"
import { afterEach, beforeEach, expect, it } from "vitest"
import { startBreakableProxy } from "./fixtures/breakable-proxy.ts"
import { Serving, until } from "./fixtures/serving.ts"

// Uses the official client library as a third-party program would.

let serving: Serving
let config: KubeConfig
let core: CoreV1Api

async function start(speed: number): Promise<void> {
  serving = await Serving.start({ topology: { nodes: 1 }, speed })
  config = new KubeConfig()
  config.loadFromFile(serving.kubeconfig)
  core = config.makeApiClient(CoreV1Api)
}

beforeEach(() => start(1))
afterEach(() => serving.stop())

const namespace = "default"
const colours = (name: string): V1ConfigMap => ({ metadata: { name }, data: { sky: "blue" } })

/** Starts a ConfigMap informer, and records its events. */
async function startInformer(
  of: KubeConfig,
  query = "",
): Promise<{ readonly informer: ReturnType<typeof makeInformer<V1ConfigMap>>; readonly seen: readonly string[] }> {
  const api = of.makeApiClient(CoreV1Api)
  const informer = makeInformer<V1ConfigMap>(of, `/api/v1/namespaces/${namespace}/configmaps${query}`, () =>
    api.listNamespacedConfigMap({ namespace }),
  )
  const seen: string[] = []
  for (const verb of ["add", "delete"] as const)
    informer.on(verb, ({ metadata }) => seen.push(`${verb} ${metadata?.name}`))
  // The library's documentation says to restart an informer on error.
  informer.on("error", () => void informer.start())
  await informer.start()
  return { informer, seen }
}

it("creates, reads, lists, patches, replaces and deletes @slow", async () => {
  const made = await core.createNamespacedConfigMap({ namespace, body: colours("a") })
  expect(made.metadata?.creationTimestamp).toBeInstanceOf(Date)
  const merge = setHeaderOptions("Content-Type", PatchStrategy.MergePatch)
  const patched = await core.patchNamespacedConfigMap(
    { name: "a", namespace, body: { data: { grass: "green" } } },
    merge,
  )
  expect(patched.data).toEqual({ sky: "blue", grass: "green" })
  const replaced = await core.replaceNamespacedConfigMap({
    name: "a",
    namespace,
    body: { metadata: patched.metadata as V1ObjectMeta, data: { sky: "grey" } },
  })
  expect((await core.readNamespacedConfigMap({ name: "a", namespace })).data).toEqual({ sky: "grey" })
  expect((await core.listNamespacedConfigMap({ namespace })).items.map(({ metadata }) => metadata?.name)).toContain("a")
  await expect(
    core.replaceNamespacedConfigMap({
      name: "a",
      namespace,
      body: { metadata: patched.metadata as V1ObjectMeta, data: {} },
    }),
  ).rejects.toMatchObject({ code: 409 })
  expect(Number(replaced.metadata?.resourceVersion)).toBeGreaterThan(Number(made.metadata?.resourceVersion))
  await core.deleteNamespacedConfigMap({ name: "a", namespace })
  await expect(core.readNamespacedConfigMap({ name: "a", namespace })).rejects.toMatchObject({ code: 404 })
})

it("sees a Deployment's Pod start in a watch @slow", async () => {
  const phases: string[] = []
  const watch = new Watch(config)
  const stop = await watch.watch(
    `/api/v1/namespaces/${namespace}/pods`,
    {},
    (type: string, pod: { status?: { phase?: string } }) => phases.push(`${type} ${pod.status?.phase}`),
    () => {},
  )
  const labels = { app: "web" }
  await config.makeApiClient(AppsV1Api).createNamespacedDeployment({
    namespace,
    body: {
      metadata: { name: "web" },
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: [{ name: "web", image: "nginx:1.27" }] } },
      },
    },
  })
  await until("the Pod", () => phases.includes("MODIFIED Running"))
  expect(phases[0]).toBe("ADDED Pending")
  stop.abort()
  await until("the end of the watch", () => serving.cluster.open === 0)
})

it("reads and follows a container's log @slow", async () => {
  const command = ["sh", "-c", "echo one; sleep 3; echo two; sleep 1000"]
  await core.createNamespacedPod({
    namespace,
    body: { metadata: { name: "talker" }, spec: { containers: [{ name: "talker", image: "busybox:1.37", command }] } },
  })
  const phase = async (): Promise<string | undefined> =>
    (await core.readNamespacedPod({ name: "talker", namespace })).status?.phase
  while ((await phase()) !== "Running") await new Promise((resolve) => setTimeout(resolve, 100))
  const followed = new PassThrough()
  let received = ""
  followed.setEncoding("utf8").on("data", (chunk: string) => (received += chunk))
  await new Log(config).log(namespace, "talker", "talker", followed, { follow: true })
  await until("the first word", () => received.startsWith("one\n"))
  await until("the second word", () => received === "one\ntwo\n")
  expect(await core.readNamespacedPodLog({ name: "talker", namespace, tailLines: 1 })).toBe("two\n")
  await core.deleteNamespacedPod({ name: "talker", namespace, gracePeriodSeconds: 0 })
  await until("the end of the stream", () => serving.cluster.open === 0)
})

it("keeps an informer's cache consistent when its connection is cut @medium", async () => {
  const proxy = await startBreakableProxy(serving.port)
  const [cluster] = config.clusters
  config.clusters = [{ ...(cluster as Cluster), server: `https://127.0.0.1:${proxy.port}` }]
  await core.createNamespacedConfigMap({ namespace, body: colours("before") })
  const { informer, seen } = await startInformer(config)
  await until("the first list", () => seen.includes("add before"))
  await until("the watch", () => serving.cluster.open === 1)
  proxy.cut()
  await core.createNamespacedConfigMap({ namespace, body: colours("after") })
  await core.deleteNamespacedConfigMap({ name: "before", namespace })
  await until("what happened meanwhile", () => seen.includes("add after") && seen.includes("delete before"))
  expect(seen.filter((what) => what.endsWith(" before"))).toEqual(["add before", "delete before"])
  await informer.stop()
  await proxy.end()
})

it("keeps an informer's cache consistent when the server ends its watch repeatedly @slow", async () => {
  await serving.stop()
  serving = await Serving.start({ topology: { nodes: 0 }, speed: 10 })
  config = new KubeConfig()
  config.loadFromFile(serving.kubeconfig)
  core = config.makeApiClient(CoreV1Api)
  const { informer, seen } = await startInformer(config, "?timeoutSeconds=2")
  await until("the watch", () => serving.cluster.open === 1)
  await core.createNamespacedConfigMap({ namespace, body: colours("first") })
  const from = serving.cluster.now
  await until("the end of several watches", () => serving.cluster.now > from + 10_000_000)
  await core.createNamespacedConfigMap({ namespace, body: colours("second") })
  await until("what happened later", () => seen.includes("add second"))
  expect(seen.filter((what) => what.endsWith("first"))).toEqual(["add first"])
  await informer.stop()
})

it("handles any kind through discovery @medium", async () => {
  const objects = KubernetesObjectApi.makeApiClient(config)
  await objects.create({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "any", namespace } })
  expect(
    await objects.read({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "any", namespace } }),
  ).toMatchObject({ metadata: { name: "any" } })
})

it("forwards a port, and reports one on which nothing listens @slow", async () => {
  await serving.stop()
  await start(20)
  const pod = { metadata: { name: "web" }, spec: { containers: [{ name: "web", image: "nginx:1.27" }] } }
  await core.createNamespacedPod({ namespace, body: pod })
  let isReady = false
  const onChange = (_: string, { status }: V1Pod): void =>
    void (isReady = status?.containerStatuses?.[0]?.ready ?? false)
  const watch = await new Watch(config).watch(`/api/v1/namespaces/${namespace}/pods`, {}, onChange, () => {})
  await until("the Pod", () => isReady)
  watch.abort()
  async function get(port: number): Promise<{ readonly output: string; readonly errors: string }> {
    const [input, output, errors] = [new PassThrough(), new PassThrough(), new PassThrough()]
    await new PortForward(config).portForward(namespace, "web", [port], output, errors, input)
    input.write("GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
    await until("a response", () => output.readableLength + errors.readableLength > 0)
    return { output: String(output.read() ?? ""), errors: String(errors.read() ?? "") }
  }
  expect(await get(80)).toEqual({ output: expect.stringMatching(/^HTTP\/1.1 200 OK/), errors: "" })
  expect(await get(81)).toEqual({ output: "", errors: expect.stringContaining("connection refused") })
  await expect(get(70_000)).rejects.toMatchObject({ message: expect.stringContaining("400") })
})
