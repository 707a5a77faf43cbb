import { expect, test, vi } from "vitest"
import { ObjectIndex } from "./graph/object-index.ts"
import { everything, openCluster } from "../fixtures/diagram.ts"

const createWeb = "kubectl create deployment web --image=nginx:1.27 --replicas=2"

test.each(["", "--bump-revision 1000000000 --mark-compacted"])(
  "the diagram follows a restore of an external etcd %s @slow",
  async (flags) => {
    const { run, object, diagram } = await openCluster({ nodes: 1, etcdTopology: "external" })
    const pki = "/etc/kubernetes/pki/etcd"
    const save = `etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key snapshot save s.db`
    const restore = `systemctl stop etcd; rm -r /var/lib/etcd; etcdutl snapshot restore s.db --data-dir /var/lib/etcd ${flags}`
    await run(`sleep 8; ${createWeb}; ssh etcd-1 ${save}`, 10)
    await run(`kubectl delete deployment web; ${createWeb.replace("web", "later")}`, 3)
    const shown = () => ["web", "later"].filter((name) => object(`deployments/default/${name}`))
    expect(shown()).toEqual(["later"])
    await run(`ssh etcd-1 '${restore}; systemctl start etcd'`, 3)
    expect(shown()).toEqual(["web"])
    expect(diagram.etcd).toMatchObject({ size: 1, available: 1, state: "healthy" })
  },
)

test("broken references and unschedulable Pods carry their reasons @slow", async () => {
  const { run, object, diagram, look } = await openCluster()
  const manifest = `
{ apiVersion: v1, kind: Pod, metadata: { name: app, labels: { app: web } }, spec: {
  containers: [{ name: c, image: nginx, volumeMounts: [{ name: v, mountPath: /v }], envFrom: [{ secretRef: { name: extra, optional: true } }] }],
  volumes: [{ name: v, configMap: { name: settings } }] } }
---
{ apiVersion: v1, kind: Pod, metadata: { name: big }, spec: { containers: [{ name: c, image: nginx, resources: { requests: { cpu: 64, memory: "1e400" } } }] } }
---
{ apiVersion: v1, kind: Service, metadata: { name: web }, spec: { selector: { app: wbe }, ports: [{ port: 80 }] } }
---
{ apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: shop }, spec: { defaultBackend: { service: { name: gone, port: { number: 80 } } } } }`
  await run("kubectl apply -f -", 10, `---${manifest}`)
  expect(object("services/default/web")?.problem).toMatchObject({
    say: "nearMatch",
    about: { selector: "app=wbe", labels: "app=web" },
  })
  expect(object("pods/default/app")?.problem).toMatchObject({
    say: "notFound",
    about: { kind: "ConfigMap", name: "settings" },
  })
  expect(object("pods/default/big")?.problem).toMatchObject({
    say: "noNodeFits",
    about: { reasons: "3 Insufficient cpu, 3 Insufficient memory, 1 untolerated taint" },
  })
  expect(object("pods/default/big")?.detail).toEqual({ say: "requests", about: { amounts: "cpu 64" } })
  const broken = () => diagram.graph?.edges.filter(({ state }) => state === "broken").map(({ to }) => to)
  expect(broken()).toEqual(["services/default/gone", "configmaps/default/settings"])

  await look({ selection: "pods/default/big" })
  expect(
    diagram.controlPlane?.scheduling?.nodes.filter(({ rejection }) => rejection?.plugin === "NodeResourcesFit"),
  ).toHaveLength(3)
  await run("kubectl create configmap settings", 30)
  expect(broken()).toEqual(["services/default/gone"])
  expect(diagram.pod?.containers).toMatchObject([{ type: "app", look: "ready" }])
})

test("a rollout has an old and a new ReplicaSet, and the sequence shows who wrote what @slow", async () => {
  const { run, diagram } = await openCluster()
  await run(createWeb)
  const writes = diagram.sequence?.messages.filter(({ essential, label }) => essential && label.startsWith("POST"))
  expect(new Set(writes?.map(({ from, label }) => `${from.split("/")[1]} ${label.split(" ")[1]}`))).toEqual(
    new Set([
      "terminal deployments",
      "kube-controller-manager replicasets",
      "kube-controller-manager pods",
      "kube-scheduler pods/binding",
    ]),
  )
  expect(diagram.sequence?.messages).toContainEqual(
    expect.objectContaining({ label: "watch: ADDED Deployment web", essential: true }),
  )
  const revisions = () =>
    diagram.graph?.objects
      .filter(({ role }) => role === "revision")
      .map(({ revision, count }) => `${revision?.stage} ${count}`)
  await run("kubectl set image deployment/web nginx=nginx:nope")
  expect(revisions()).toEqual(["old 2/2", "new 0/1"])
  await run("kubectl rollout undo deployment/web", 40)
  expect(revisions()).toEqual(["current 2/2", "retired 0/0"])
})

test("the sequence shows the CRI calls that start a Pod, and how cri-dockerd passes them on @medium", async () => {
  const { run, look, diagram } = await openCluster({ nodes: 1, runtimes: ["docker"] })
  const { hosts } = await look()
  const processes = hosts.find(({ name }) => name === "node-1")?.processes.map(({ name }) => name)
  expect(processes).toEqual(expect.arrayContaining(["containerd", "docker", "cri-docker"]))
  expect(processes).not.toContain("crio")
  await run("sleep 12", 12)
  await run("kubectl run web --image=nginx:1.27")
  const calls = diagram.sequence?.messages.filter(({ essential, to }) => essential && to.endsWith("docker"))
  expect(calls?.map(({ from, to, label }) => `${from} > ${to}: ${label}`.replaceAll("node-1/", ""))).toEqual([
    "kubelet > cri-docker: CRI RunPodSandbox web",
    "cri-docker > docker: POST /containers/create (pause)",
    "kubelet > cri-docker: CRI PullImage docker.io/library/nginx:1.27",
    "cri-docker > docker: POST /images/create",
    "kubelet > cri-docker: CRI CreateContainer web",
    "cri-docker > docker: POST /containers/create",
    "kubelet > cri-docker: CRI StartContainer",
    "cri-docker > docker: POST /containers/{id}/start",
  ])
})

test("partitioning etcd's leader causes a logged election, and a second failure loses quorum @slow", async () => {
  const { look, after, diagram } = await openCluster({ controlPlanes: 3, nodes: 1 })
  // The log of the first minute takes several frames.
  while ((await look()).lines.length > 0);
  const { host = "", term = 0 } = diagram.controlPlane?.members.find(({ role }) => role === "leader") ?? {}
  const { lines, hosts } = await after({ type: "act", action: { type: "link/partition", host } }, 6)
  expect(hosts.filter(({ cut }) => cut).map(({ name }) => name)).toEqual([host])
  const leader = diagram.controlPlane?.members.find(({ role }) => role === "leader")
  expect(leader?.term).toBeGreaterThan(term)
  expect(lines.find(({ say }) => say === "etcd/elected")?.about).toEqual({
    host: leader?.host,
    term: leader?.term,
    votes: 2,
    size: 3,
  })
  expect(diagram.etcd).toMatchObject({ state: "healthy", available: 2 })
  await after({ type: "act", action: { type: "host/crash", host: leader?.host ?? "" } }, 3)
  expect(diagram.etcd).toMatchObject({ state: "noQuorum", available: 1, quorum: 2 })
})

test("a second branch runs in lockstep, and no view changes the history @slow", async () => {
  const hashes = []
  for (const isWatched of [true, false]) {
    const { page, run, look } = await openCluster({}, isWatched ? everything : { parts: [], hiddenNamespaces: [] })
    const { branch } = await run(createWeb, 0.1)
    page.send({ type: "fork" })
    const { now } = await run("kubectl scale deployment web --replicas=4")
    const { otherBranch } = await look({ otherBranch: isWatched ? branch : undefined })
    const ready = otherBranch?.diagram.graph?.objects.find(({ role }) => role === "workload")?.count
    expect([otherBranch?.now, ready]).toEqual(isWatched ? [now, "2/2"] : [undefined, undefined])
    await run("kubectl get pods", 1)
    hashes.push((await page.record()).hash)
  }
  expect(hashes[0]).toBe(hashes[1])
})

test("a view that throws reports the error and recovers, while the cluster keeps running @medium", async () => {
  const { run, look, diagram, object } = await openCluster({}, { ...everything, parts: ["graph"] })
  const broken = vi.spyOn(ObjectIndex.prototype, "ancestry").mockImplementation(() => {
    throw new Error("broken")
  })
  await run(createWeb).finally(() => broken.mockRestore())
  expect(diagram.error).toBe("Error: broken")
  await look()
  expect(diagram.error).toBeNull()
  expect(object("deployments/default/web")?.count).toBe("2/2")
})

test("Pods show a missing node or scheduler, their ControllerRevision and their eviction time @slow", async () => {
  const { run, after, diagram, object } = await openCluster({}, { ...everything, parts: ["graph", "controlPlane"] })
  const containers = "containers: [{ name: c, image: nginx }]"
  const spec = (app: string) => `updateStrategy: { type: OnDelete }, selector: { matchLabels: { app: ${app} } },
    template: { metadata: { labels: { app: ${app} } }, spec: { nodeName: node-1, ${containers} } }`
  const manifest = `---
{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: { nodeName: typo, ${containers} } }
---
{ apiVersion: v1, kind: Pod, metadata: { name: b }, spec: { schedulerName: mine, ${containers} } }
---
{ apiVersion: apps/v1, kind: StatefulSet, metadata: { name: db }, spec: { ${spec("db")} } }
---
{ apiVersion: apps/v1, kind: DaemonSet, metadata: { name: agent }, spec: { ${spec("agent")} } }`
  await run("kubectl apply -f -", 10, manifest)
  expect(object("pods/default/a")?.problem).toMatchObject({ say: "notFound", about: { kind: "Node", name: "typo" } })
  expect(object("pods/default/b")?.problem).toMatchObject({ say: "otherScheduler", about: { name: "mine" } })
  expect(diagram.controlPlane?.keys.find(({ prefix }) => prefix === "/registry/minions/")?.count).toBe(4)
  await run("kubectl set image statefulset/db daemonset/agent c=nginx:1.28", 2)
  await after({ type: "act", action: { type: "host/crash", host: "node-1" } }, 70)
  const revision = { number: 1, stage: "old" }
  expect(
    ["db-", "agent-"].map((prefix) => diagram.graph?.objects.find(({ name }) => name.startsWith(prefix))),
  ).toMatchObject([
    { revision, problem: { say: "evictionDue", about: { time: expect.stringMatching(/^12:0[5-7]:\d\d$/) } } },
    { revision, problem: { say: "nodeUnreachable" } },
  ])
})

test("a container that its CPU limit holds back is marked until the limit is raised @slow", async () => {
  const { run, object, diagram } = await openCluster()
  const manifest = `---
{ apiVersion: v1, kind: Pod, metadata: { name: busy }, spec: { containers: [
  { name: c, image: vish/stress, args: [-cpus, "1"], resources: { requests: { cpu: 100m }, limits: { cpu: 200m } } }] } }`
  await run("kubectl apply -f -", 10, manifest)
  expect(object("pods/default/busy")?.detail).toEqual({ say: "throttled" })
  expect(diagram.pod?.containers).toMatchObject([{ limits: "cpu 200m", problem: { say: "throttled" } }])
  const patch = '{"spec": {"containers": [{"name": "c", "resources": {"limits": {"cpu": "2"}}}]}}'
  await run(`kubectl patch pod busy --subresource=resize -p '${patch}'`, 15)
  expect(object("pods/default/busy")?.detail).toEqual({ say: "noOwner" })
})

test("a Service whose target port is closed says so, unless causes are hidden @slow", async () => {
  const { run, look, page, object } = await openCluster({ nodes: 1 })
  await run(`sleep 8; ${createWeb}; for p in 80 81; do kubectl expose deploy web --name=to-$p --port=$p; done`, 30)
  expect(object("services/default/to-80")).toMatchObject({ look: "ready", problem: undefined })
  expect(object("services/default/to-81")?.problem).toMatchObject({
    say: "closedPort",
    about: { target: 81, listening: "80" },
  })
  await run("kubectl expose deploy web --name=named --port=80 --target-port=http", 5)
  expect(object("services/default/named")?.problem).toMatchObject({ say: "undeclaredPort", about: { name: "http" } })
  page.send({ type: "direction", causes: "hidden" })
  await look()
  expect(object("services/default/to-81")).toMatchObject({ look: "ready", problem: undefined })
})

test("an image has the same digest on the laptop, in the registry, in a node's cache and on its Pod @slow", async () => {
  const { run, diagram, object } = await openCluster({ nodes: 1 }, { ...everything, withImages: true })
  const image = "registry.internal/site:1"
  await run(`echo FROM nginx:1.27 | docker build -t ${image} - && docker push ${image}`, 30)
  await run(`kubectl run site --image=${image}; docker run -d --name local -p 8080:80 ${image}`, 20)
  const held = [{ name: "site:1", digest: object("pods/default/site")?.facts?.digests }]
  expect(diagram.graph?.images).toMatchObject({ laptop: held, registry: held, "node-1": held })
  expect(diagram.graph?.dockerContainers).toMatchObject([
    { name: "local", status: "Up", ports: ["localhost:8080 → 80"] },
  ])
  await run("docker kill local", 2)
  expect(diagram.graph?.dockerContainers).toMatchObject([{ status: "Exited (137)", look: "failed", ports: [] }])
})

test("a quota shows how much of each limit is used @slow", async () => {
  const { run, object } = await openCluster({ nodes: 1 })
  await run(`sleep 8; kubectl create quota team --hard=pods=8; ${createWeb}`)
  expect(object("resourcequotas/default/team")?.gauges).toEqual([{ name: "pods", percent: 25, text: "2/8" }])
})

test("cards do not blame a corrected image for the old pull error @medium", async () => {
  const { run, object, diagram } = await openCluster({ nodes: 1 })
  await run("sleep 8; kubectl run web --image=nginx:1.277", 30)
  expect(object("pods/default/web")?.problem).toMatchObject({ say: "imageNotFound" })
  await run("kubectl set image pod/web web=postgres:16", 1)
  expect(object("pods/default/web")).toMatchObject({ status: expect.stringContaining("ImagePull") })
  expect(object("pods/default/web")?.problem).toBeUndefined()
  expect(diagram.pod?.containers[0]?.problem).toBeUndefined()
})

test("the graph has the calls that Pods make, unless causes are hidden @slow", async () => {
  const { run, look, page, diagram } = await openCluster({ nodes: 1 })
  await run("kubectl run api --image=nginx --port=80 --expose")
  await run("kubectl run client --image=busybox -- sh -c 'while true; do wget -qO- api; sleep 1; done'")
  expect(diagram.graph?.calls).toEqual([{ from: "pods/default/client", to: "services/default/api", isFailing: false }])
  expect((await run("true", 10)).diagram?.graph).toBeUndefined()
  page.send({ type: "direction", causes: "hidden" })
  await look()
  expect(diagram.graph?.calls).toBeUndefined()
})

test("a Service's card has its node port, no partial list of labels, and the finalizer that holds it @slow", async () => {
  const { run, object } = await openCluster()
  const card = () => object("services/default/carts")
  await run("kubectl create deployment web --image=nginx; kubectl create job cache --image=redis", 5)
  await run("kubectl create service loadbalancer carts --tcp=80", 2)
  expect(card()?.detail).toMatchObject({ about: { ports: expect.stringMatching(/:80 \(node :3\d{4}\) → 80$/) } })
  expect(card()?.problem).toMatchObject({ say: "noMatch", about: { selector: "app=carts" } })
  await run("kubectl patch service carts --type=merge -p 'metadata: {finalizers: [example.com/alarm]}'", 2)
  await run("kubectl delete service carts --wait=false", 30)
  expect(card()?.problem).toMatchObject({ say: "awaitsFinalizers", about: { count: 1, names: "example.com/alarm" } })
})
