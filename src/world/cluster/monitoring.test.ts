import { beforeAll, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { readSnapshot } from "../../core/sim/snapshot/read.ts"
import { writeSnapshot } from "../../core/sim/snapshot/write.ts"
import { World, type WorldCheckpoint } from "../../core/sim/world.ts"
import { act, monitoredShop, prometheusIn, valuesOf } from "../../dev/testing/monitoring.ts"
import { readerOfKernel } from "./cluster-reader.ts"
import { openCluster } from "./cluster.ts"
import { epochMicros } from "./epoch.ts"
import type { HeadlessCluster } from "./headless-cluster.ts"
import { snapshotFormat } from "./snapshot-format.ts"

let shop: HeadlessCluster
beforeAll(() => {
  shop = monitoredShop()
})

const errorsOf = (cluster: HeadlessCluster, job: string): readonly string[] =>
  prometheusIn(cluster)
    .targets()
    .flatMap((target) => (target.job === job ? [target.lastError] : []))

test("a new cluster scrapes every target, and has no alerts @medium", () => {
  const prometheus = prometheusIn(shop)
  expect([
    ...new Set(prometheus.targets().map(({ job, health, lastError }) => `${job} ${health}${lastError}`)),
  ]).toEqual([
    "apiserver up",
    "cadvisor up",
    "coredns up",
    "kube-state-metrics up",
    "kubelet up",
    "kubernetes-pods up",
    "prometheus up",
    "users up",
  ])
  const rules = prometheus.rules().groups.flatMap((group) => group.rules)
  expect(act(shop.fork(), "kubectl logs -n monitoring deploy/prometheus")).not.toMatch(/Orrery|ERROR/)
  expect(rules.length).toBeGreaterThan(20)
  expect(rules.filter(({ health }) => health !== "ok")).toEqual([])
  expect(valuesOf(shop, 'ALERTS{alertstate="firing"}')).toEqual([])
  expect(valuesOf(shop, 'count(namespace_workload_pod:kube_pod_owner:relabel{workload="shop-web"})')).toEqual([3])
  expect(valuesOf(shop, 'kube_deployment_status_replicas_available{deployment="shop-api"}')).toEqual([2])
  expect(valuesOf(shop, 'container_memory_working_set_bytes{container="postgres"} / 2^20')).toEqual([40])
})

test("KubeAPIDown is not pending in a new Prometheus, but is once the API server stops @medium", () => {
  const cluster = shop.fork()
  const wasActive = 'last_over_time(ALERTS{alertname="KubeAPIDown"}[1h])'
  expect(valuesOf(cluster, wasActive)).toEqual([])
  act(cluster, "ssh control-plane sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp", 120)
  expect(valuesOf(cluster, wasActive)).toEqual([1])
})

test("the shop counts exactly the requests that it gets, and a deleted Pod's series end @medium", () => {
  const cluster = shop.fork()
  act(cluster, "for i in 1 2 3 4 5; do curl -s shop-web; done; curl -s shop-web/missing", 15)
  expect(valuesOf(cluster, 'sum(http_requests_total{app="shop-web", code="200"})')).toEqual([5])
  expect(valuesOf(cluster, 'sum(http_request_duration_seconds_bucket{app="shop-web", le="1.0"})')).toEqual([6])
  expect(act(cluster, "curl -s shop-web/metrics")).toContain(
    '# TYPE http_request_duration_seconds histogram\nhttp_request_duration_seconds_bucket{le="0.005"} ',
  )
  act(cluster, "kubectl delete pods -l app=shop-web", 25)
  expect(valuesOf(cluster, 'http_requests_total{app="shop-web", code="200"}')).toEqual([0, 0, 0])
})

test("a release that fails some requests passes its probes, and reaches Alertmanager within three minutes @slow", () => {
  const cluster = shop.fork()
  cluster.sendToRunner({
    type: "play/start",
    script: { traffic: [{ name: "users", to: "svc/shop-web", rps: 1 }], goals: [{ name: "open", expect: "false" }] },
  })
  act(
    cluster,
    "kubectl set image deploy/shop-api api=orrery.dev/shop/api:2.2 && kubectl rollout status deploy/shop-api",
    165,
  )
  expect(cluster.evaluate("firing('HighErrorRate')")).toMatchObject({ value: true })
  const { alerts = [], notifications = [] } = prometheusIn(cluster).alertmanager() ?? {}
  expect(alerts.map(({ labels }) => `${labels["alertname"]} ${labels["workload"]}`).toSorted()).toEqual([
    "HighErrorRate shop-api",
    "HighErrorRate shop-web",
  ])
  expect(notifications).toHaveLength(1)
})

test("a NetworkPolicy blocks scrapes @medium", () => {
  const cluster = shop.fork()
  const policy =
    "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {matchLabels: {app: shop-api}}}}"
  act(cluster, "kubectl apply -f -", 26, `---\n${policy}`)
  expect(valuesOf(cluster, 'up{app="shop-api"}')).toEqual([0, 0])
  expect(valuesOf(cluster, 'http_requests_total{app="shop-api"}')).toEqual([])
  expect(errorsOf(cluster, "kubernetes-pods").join()).toMatch(/Get "http:\S+:8080\/metrics": context deadline exceeded/)
})

const monitors = `apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: api}
spec:
  selector: {matchLabels: {team: shop}}
  endpoints:
  - targetPort: http
    interval: 5s
    metricRelabelings: [{sourceLabels: [__name__], regex: .*_bucket, action: drop}]
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {name: api}
spec:
  selector: {matchExpressions: [{key: app, operator: In, values: [shop-api]}]}
  sampleLimit: 3
  podMetricsEndpoints: [{port: http, interval: 5s}]
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: broken}
spec: {groups: [{name: a, rules: [{alert: A, expr: "rate(up)"}]}]}
`

test("monitors follow their selectors and those of the Prometheus object, and an invalid rule gets an Event @medium", () => {
  const cluster = shop.fork()
  act(cluster, "kubectl apply -f -", 25, monitors)
  expect(errorsOf(cluster, "default/api")).toEqual(["sample limit exceeded", "sample limit exceeded"])
  expect(errorsOf(cluster, "shop-api")).toEqual([])
  expect(act(cluster, "kubectl describe promrule broken")).toMatch(/InvalidConfiguration.*expected type range vector/)
  act(cluster, "kubectl label service shop-api team=shop", 12)
  expect(
    valuesOf(cluster, 'scrape_samples_post_metric_relabeling{job="shop-api", service="shop-api", container="api"}'),
  ).toEqual([4, 4])
  act(
    cluster,
    `kubectl patch -n monitoring prometheus prometheus --type=merge -p '{"spec": {"serviceMonitorSelector": {"matchLabels": {"release": "a"}}}}'`,
    20,
  )
  expect(valuesOf(cluster, 'up{job="shop-api"}')).toEqual([])
  expect(
    cluster.command(`kubectl patch -n monitoring prometheus prometheus --type=merge -p '{"spec": {"remoteWrite": []}}'`)
      .output,
  ).toContain("remoteWrite is not simulated")
})

test("history survives a restart of the container, but not its emptyDir @medium", () => {
  const cluster = shop.fork()
  const earlier = 'up{job="kube-state-metrics"} offset 50s'
  cluster.sendToHost("control-plane", { type: "process/kill", process: "prometheus" })
  cluster.run(seconds(15))
  expect(act(cluster, "kubectl get pods -n monitoring")).toMatch(/prometheus\S+ +\d\/3 +Running +1 /)
  expect(valuesOf(cluster, earlier)).toEqual([1])
  act(cluster, "kubectl scale -n monitoring deploy/prometheus --replicas=0", 5)
  expect(cluster.reader.monitoring()).toEqual({ type: "not running" })
  act(cluster, "kubectl scale -n monitoring deploy/prometheus --replicas=1", 10)
  expect(valuesOf(cluster, earlier)).toEqual([])
})

test.each([
  [
    "/api/v1/query -d 'query=count(up{app=\"shop-web\"})'",
    /"resultType":"vector","result":\[{"metric":{},"value":\[[\d.]+,"3"\]/,
  ],
  ["/api/v1/query -d 'query=sum('", /"errorType":"bad_data","error":"invalid parameter \\"query\\": /],
  ["/api/v1/query_range -d 'query=time()&start=1&end=3&step=2s'", /"values":\[\[1,"1"\],\[3,"3"\]\]/],
  ["/api/v1/query_range -d 'query=1&start=1&end=999999999&step=1'", /"status":"error"/],
  [
    "/api/v1/series -d 'match[]=up{job=\"prometheus\"}'",
    /\[{"__name__":"up","instance":"localhost:9090","job":"prometheus"}\]/,
  ],
  ["/api/v1/label/app/values", /"data":\["shop-api","shop-web"\]/],
  ["/api/v1/labels?limit=1", /"__name__".*the parameter limit is not simulated/],
  ["/api/v1/targets?scrapePool=coredns", /"health":"up".*"droppedTargets":\[{/],
  ["/api/v1/query -d 'query=count_over_time(vector(1)[5m:])'", /,"10"\]/],
  [
    "/api/v1/query_range -d 'query=kube_pod_status_phase&start=1767268800&end=1767269800&step=0.1'",
    /at most 200000 points/,
  ],
  ["/api/v1/rules", /"name":"HighErrorRate"/],
  ["/api/v1/write", /\/api\/v1\/write is not simulated/],
  ["/", /web interface is not simulated/],
])("serves %s @medium", (request, expected) => {
  expect(act(shop.fork(), `curl -s prometheus.monitoring:9090${request}`)).toMatch(expected)
})

test("a rewound and a restored cluster record the same samples as the original @slow", () => {
  const { setup } = openCluster(shop.topology, { epochMicros, shards: 1 })
  const original = new World(setup)
  original.run(seconds(70))
  const checkpoint = original.checkpoint()
  const outcomeOf = (world: World): string => {
    world.run(seconds(130))
    const monitoring = world.kernels[0] && readerOfKernel(world.kernels[0]).monitoring()
    return JSON.stringify([world.hash(), monitoring?.type === "running" && monitoring.query('{job=~".+"}[5m]')])
  }
  const expected = outcomeOf(original)
  expect(expected).toContain("container_cpu_usage_seconds_total")
  expect(outcomeOf(new World(setup, { from: checkpoint }))).toBe(expected)
  const writing = writeSnapshot(checkpoint, snapshotFormat)
  let step = writing.next()
  while (!step.done) step = writing.next()
  expect(outcomeOf(new World(setup, { from: readSnapshot(step.value, snapshotFormat) as WorldCheckpoint }))).toBe(
    expected,
  )
})
