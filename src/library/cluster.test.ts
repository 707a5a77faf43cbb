import { describe, expect, test, vi } from "vitest"
import type { Micros } from "../core/base/time.ts"
import { decodeLink } from "../worker/history/link.ts"
import { replay } from "../world/cluster/cluster.ts"
import { compareOutcomes } from "../world/cluster/outcomes.ts"
import { inputsOf } from "../world/cluster/recording/branch-inputs.ts"
import type { Kernel } from "../core/sim/kernel.ts"
import { createCluster } from "./cluster.ts"
import type * as Api from "./contract.ts"
import type { OrreryError } from "./errors.ts"

const deploy = "kubectl create deployment web --image=nginx --replicas=2 && kubectl expose deployment web --port=80"
const configMap = (name: string, labels = {}) => ({ apiVersion: "v1", kind: "ConfigMap", metadata: { name, labels } })

async function withWeb(): Promise<Api.Cluster> {
  const cluster = await createCluster()
  await cluster.run(deploy)
  await cluster.waitFor("endpoints('web').ready == 2")
  await cluster.advance("2s")
  return cluster
}

/** "code: message" of the error that a call throws or rejects with. */
async function errorOf(call: () => unknown): Promise<string> {
  try {
    await call()
    return "no error"
  } catch (error) {
    return `${(error as OrreryError).code}: ${(error as OrreryError).message}`
  }
}

describe("run", () => {
  test("separates the streams, reports the exit code and keeps the shell's state @medium", async () => {
    const cluster = await createCluster()
    await cluster.run("cd /tmp; A=1; cat > note", { stdin: "kept" })
    expect(await cluster.run("echo $PWD $A; cat note; cat; echo no >&2; false")).toEqual({
      stdout: "/tmp 1\nkept",
      stderr: "no\n",
      exitCode: 1,
    })
    expect((await cluster.run("hostname", { node: "node-2" })).stdout).toBe("node-2\n")
    expect((await cluster.run("echo 'open")).exitCode).toBe(2)
  })

  test("interrupts a command that never ends, and keeps its output @medium", async () => {
    const cluster = await createCluster()
    await expect(cluster.run("kubectl get nodes --watch", { timeout: "5s" })).rejects.toMatchObject({
      code: "timeout",
      result: { stdout: expect.stringContaining("node-3") as string },
    })
    expect(cluster.now).toBeCloseTo(65, 1)
    expect(await errorOf(() => cluster.run("while true; do :; done", { timeout: "100ms" }))).toMatch(/^timeout/)
    expect(await errorOf(() => cluster.run(`yes ${"y".repeat(10_000)}`))).toMatch(/^failed: .* printed more than/)
    expect(await errorOf(() => cluster.run("kubectl edit node node-1"))).toMatch(/^invalid: .* opens an editor/)
    expect((await cluster.run("echo next")).stdout).toBe("next\n")
  })

  test("downloads only through the caller's function", async () => {
    const command = "kubectl apply -f https://example.com/a.json"
    expect((await (await createCluster()).run(command)).exitCode).toBe(1)
    const download = (url: string) => (url.endsWith("a.json") ? JSON.stringify(configMap("a")) : undefined)
    const cluster = await createCluster({ download })
    expect((await cluster.run(`cat; ${command}`)).stdout).toBe("configmap/a created\n")
    expect((await cluster.run("kubectl apply -f https://example.com/b.json")).exitCode).toBe(1)
  })
})

test("apply takes objects, and rejects what kubectl refuses", async () => {
  const cluster = await createCluster()
  await cluster.apply([configMap("a"), configMap("b")], { namespace: "kube-public" })
  expect(cluster.get("cm", "b", { namespace: "kube-public" })?.metadata.name).toBe("b")
  expect(cluster.get("cm", "b")).toBeUndefined()
  expect(await errorOf(() => cluster.apply(configMap("A")))).toMatch(/^failed: .*"A" is invalid/)
})

test("a watch reports objects that enter, change in and leave its selection, until it is stopped", async () => {
  const cluster = await createCluster()
  const seen: string[] = []
  const stop = cluster.watch("ConfigMap", ({ type, object }) => seen.push(`${type} ${object.metadata.name}`), {
    selector: "app=a",
  })
  await cluster.apply([configMap("a", { app: "a" }), configMap("b")])
  await cluster.run("kubectl annotate cm a x=y; kubectl label cm b app=a; kubectl label cm a app-; kubectl delete cm b")
  stop()
  await cluster.run("kubectl label cm a app=a")
  expect(seen).toEqual(["ADDED a", "MODIFIED a", "ADDED b", "DELETED a", "DELETED b"])
})

test("waitFor resolves with the value, and lets other calls run", async () => {
  const cluster = await createCluster()
  const [found] = await Promise.all([cluster.waitFor(() => cluster.get("cm", "a")), cluster.apply(configMap("a"))])
  expect(found.metadata.name).toBe("a")
  await cluster.run("(sleep 1; touch done) &")
  await cluster.waitFor(async () => (await cluster.run("test -f done")).exitCode === 0)
})

test("a waitFor that times out says why @medium", async () => {
  const cluster = await withWeb()
  await cluster.run("kubectl create deployment broken --image=nginx:missing; sleep 10")
  const conditions = [
    "deployment('broken').rolledOut",
    "deployment('wbe').ready == 2",
    "node('node-2').ready == 'Unknown'",
    "file('laptop', 'note').text == 'a'",
    "reaches('app=web', 'web:80')",
    "http('app=web', 'http://web').status == 200",
    "reaches('app=web', 'web:80') && deployment('web').ready == 3",
    "1 + 1 == 3",
    () => cluster.get("pod", "web"),
  ]
  const reasons: string[] = []
  for (const condition of conditions) {
    const [summary, reason = ""] = (await errorOf(() => cluster.waitFor(condition as string, { timeout: "1s" }))).split(
      "\n",
    )
    expect(summary).toBe(`timeout: not true within 1s of simulated time: ${String(condition)}`)
    reasons.push(reason.replace(/broken-[\w-]+/, "broken-…"))
  }
  expect(reasons).toMatchInlineSnapshot(`
    [
      "Deployment \`broken\` has 0 of 1 Pod ready. Pod \`broken-…\` has the status \`ErrImagePull\`.",
      "There is no Deployment \`wbe\` in the namespace \`default\`. There is one with a similar name, \`web\`.",
      "The readiness of Node \`node-2\` is \`True\`, but should be \`Unknown\`.",
      "The file \`note\` on the laptop does not exist.",
      "An expression cannot send requests here. Wait for a function that calls request or run instead.",
      "An expression cannot send requests here. Wait for a function that calls request or run instead.",
      "An expression cannot send requests here. Wait for a function that calls request or run instead.",
      "The expression was last evaluated as 2 == 3.",
      "The function last returned undefined.",
    ]
  `)
})

test("a fault ends when its until expression is true @medium", async () => {
  const cluster = await createCluster()
  await cluster.injectFault({ kind: "KubeletDown", target: { names: ["node-2"] }, until: "exists('cm', 'a')" })
  await cluster.waitFor("node('node-2').ready == 'Unknown'")
  await cluster.apply(configMap("a"))
  expect(await cluster.waitFor("node('node-2').ready == 'True'", { timeout: "30s" })).toBe(true)
})

test("reading throws while etcd is down, and waitFor waits for it @medium", async () => {
  const cluster = await createCluster()
  await cluster.injectFault({ kind: "NodeCrash", target: { names: ["control-plane"] }, duration: "1s" })
  expect(await errorOf(() => cluster.list("nodes"))).toBe("failed: objects cannot be read while etcd is down")
  expect(await cluster.waitFor(() => cluster.list("nodes").length)).toBe(4)
})

test("a fault in a fork breaks requests there only, until it ends @medium", async () => {
  const original = await withWeb()
  const url = "http://web.default.svc.cluster.local/"
  const fork = await original.fork()
  const fault = await fork.injectFault({ kind: "PodPartition", target: { selector: "app=web" } })
  expect(await errorOf(() => fork.request(url, { timeout: "1s" }))).toMatch(/^timeout/)
  expect(await original.request(url)).toMatchObject({ status: 200, headers: { "content-type": "text/html" } })
  await original.close()
  await fork.endFault(fault)
  expect((await fork.request(url)).body).toContain("Welcome to nginx")
  expect((await fork.request(`${url}missing?a=1&b='`)).status).toBe(404)
})

test("a link replays to the same objects, whether or not they were watched @slow", async () => {
  const [cluster, watched] = [await withWeb(), await withWeb()]
  watched.watch("pods", () => undefined, { namespace: "*" })
  for (const each of [cluster, watched]) {
    expect((await each.injectFault({ kind: "NodeCrash", target: { names: ["node-2"] } })).machines).toEqual(["node-2"])
    await each.waitFor("node('node-2').ready == 'Unknown'")
  }
  expect(await errorOf(() => cluster.run("true", { node: "node-2" }))).toMatch(/^failed: node-2 is powered off/)
  expect(watched.list("pods", { namespace: "*" })).toEqual(cluster.list("pods", { namespace: "*" }))
  const link = await cluster.link("https://example.com/orrery/")
  expect(await watched.link("https://example.com/orrery/#old")).toBe(link)
  const decoded = await decodeLink(link)
  if (!decoded.ok) throw new Error(decoded.error)
  const { saved } = decoded.value
  const inputs = inputsOf(saved, saved.branch)
  const world = replay({ ...saved, inputs }, saved.now as Micros)
  if ("error" in world || !saved.outcomes) throw new Error("the link does not replay")
  expect(saved.outcomes.state["Node node-2"]).toBe("Ready=Unknown")
  expect(compareOutcomes(saved.outcomes, world.kernels[0] as Kernel, inputs)).toEqual([])
})

test("calls run in order, and close rejects those that are running, queued or later", async () => {
  const cluster = await createCluster()
  const [, { stdout }] = await Promise.all([cluster.run("sleep 2; A=first"), cluster.run("echo $A")])
  expect(stdout).toBe("first\n")
  const pending = [() => cluster.advance("100h"), () => cluster.waitFor(() => false), () => cluster.fork()].map(errorOf)
  await new Promise((resolve) => setTimeout(resolve))
  await cluster.close()
  await cluster.close()
  const later = [() => cluster.run("true"), () => cluster.list("pods"), () => cluster.link(), () => cluster.now]
  expect(new Set(await Promise.all([...pending, ...later.map(errorOf)]))).toEqual(
    new Set(["closed: the cluster is closed"]),
  )
})

test("a wrong argument is named, and changes nothing", async () => {
  const cluster = await createCluster()
  const calls = [
    () => createCluster({ nodes: -1 }),
    () => createCluster({ node: 3 } as never),
    () => createCluster(null as never),
    () => createCluster({ images: [{ name: "a:1", from: "nothing" }] }),
    () => cluster.advance(60 as never),
    () => cluster.advance("-1s"),
    () => cluster.advance("200h"),
    () => cluster.run(["ls"] as never),
    () => cluster.run("ls", { input: "" } as never),
    () => cluster.run("ls", { node: "node-9" }),
    () => cluster.apply(undefined as never),
    () => cluster.apply("./web.yaml"),
    () => cluster.apply(Promise.resolve("")),
    () => cluster.apply(new Uint8Array(1)),
    () => cluster.get("deployment", "coredns", { namespace: "*" }),
    () => cluster.list("widgets"),
    () => cluster.list("pods", { selector: "a in" }),
    () => cluster.waitFor("pods("),
    () => cluster.waitFor("pods().size()"),
    () => cluster.request("web"),
    () => cluster.request("http://web", { headers: { a: "b\nc" } }),
    () => cluster.injectFault({ kind: "NodeCrash" }),
    () => cluster.injectFault({ kind: "Latency", target: { count: 1 }, with: { delay: 3 } }),
    () => cluster.endFault({ id: "other", machines: [] }),
  ]
  expect(await Promise.all(calls.map(errorOf))).toMatchInlineSnapshot(`
    [
      "invalid: options.nodes: must be a whole number from 0 to 5000, not -1",
      "invalid: options.node: unknown field; valid fields are zones, nodes, nodesPerZone, controlPlanes, etcd, etcdTopology, controlPlane, seed, nodeSize, without, delays, version, setup, prepared, runtimes, podNetwork, addons, environment, examHosts, clientLimits, autoscaledNodes, provider, images, repositories, profile, download",
      "invalid: options must be an object, not null",
      "invalid: options.images[0].from: "nothing" is not a simulated image; use one such as busybox:1.37 or orrery.dev/server:1",
      "invalid: duration must be a string with a unit, such as "500ms", "60s" or "1h30m", not 60",
      "invalid: duration must be a string with a unit, such as "500ms", "60s" or "1h30m", not "-1s"",
      "invalid: duration must be at most 168h0m0s",
      "invalid: command must be a string, not an array",
      "invalid: unknown option "input"; the options are stdin, node, timeout",
      "invalid: node: no machine named "node-9" has a shell. Machines that have one: control-plane, node-1, node-2, node-3, laptop",
      "invalid: manifest must be YAML text, an object or an array of objects, not undefined",
      "invalid: manifest must be YAML text, not a path or URL: read "./web.yaml" first",
      "invalid: manifest must be YAML text, an object or an array of objects, not a promise (is an await missing?)",
      "invalid: manifest must be YAML text, an object or an array of objects, not bytes (decode them as text)",
      "invalid: namespace: get reads one namespace; use list to search "*"",
      "invalid: the cluster has no kind "widgets"; see kubectl api-resources",
      "invalid: selector: unable to parse requirement: found '' expected: '('",
      "invalid: condition: the end is not expected here",
      "invalid: condition must be true or false, but is 0",
      "invalid: url must start with http:// or https:// and have no spaces, not "web"",
      "invalid: headers: "a" is not a valid header",
      "invalid: fault.target: is required: set names, selector, zones, count or percent",
      "invalid: fault.with.delay: must be a duration such as 90s or 2m, not 3",
      "invalid: fault must be a result of this cluster's injectFault",
    ]
  `)
  expect(cluster.now).toBe(60)
  expect(await errorOf(() => cluster.injectFault({ kind: "NodeCrash", target: { names: ["node-9"] } }))).toMatch(
    /^failed: cannot inject NodeCrash: .*node-9/,
  )
})

describe("a link", () => {
  const textOf = async (link: string): Promise<string> => JSON.stringify(await decodeLink(link))

  test("has a password only if it is asked to keep it @slow", async () => {
    const cluster = await createCluster()
    await cluster.run("kubectl create secret generic db --from-literal=password=comet-42")
    expect(await textOf(await cluster.link())).toContain("password=hidden1")
    expect(await textOf(await cluster.link("", { keepSecrets: true }))).toContain("password=comet-42")
  })

  test("warns if it turns out differently without the password @slow", async () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {})
    const cluster = await createCluster()
    await cluster.run("PASSWORD=comet-42; test ${#PASSWORD} = 8")
    await cluster.link()
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/exit code 0, now exit code 1.*keepSecrets/)]])
    warn.mockRestore()
  })
})
