// @long
import { beforeAll, describe, expect, test } from "vitest"
import { minutes, seconds } from "../../core/base/time.ts"
import { act, monitoredShop, prometheusIn, valuesOf } from "../../dev/testing/monitoring.ts"
import { boot, type HeadlessCluster } from "./headless-cluster.ts"
import { defaultTopology } from "./topology.ts"

let shop: HeadlessCluster
beforeAll(() => {
  shop = monitoredShop()
})

const users = [{ name: "users", to: "svc/shop-web", rps: 2 }]

function firingIn(cluster: HeadlessCluster): unknown {
  const result = cluster.evaluate(`promql('ALERTS{alertstate="firing"}').map(a, a.labels.alertname).distinct().sort()`)
  return "value" in result ? result.value : result.error
}

test("installs from the terminal, and is removed again", () => {
  const cluster = boot(defaultTopology)
  expect(cluster.reader.monitoring()).toEqual({ type: "not installed" })
  expect(cluster.command("kubectl get servicemonitors").output).toContain("/opt/addons/monitoring.yaml")
  expect(act(cluster, "kubectl create deployment grafana --image=grafana/grafana")).toContain(
    "Grafana is not simulated",
  )
  expect(act(cluster, "kubectl apply -f /opt/addons/monitoring.yaml", 80)).not.toMatch(/Warning|Orrery/)
  expect(valuesOf(cluster, "min(up)")).toEqual([1])
  expect(
    act(cluster, "kubectl exec -n monitoring deploy/prometheus -- wget -qO- localhost:9090/-/ready", 40),
  ).toContain("Ready")
  expect(valuesOf(cluster, "min(up)")).toEqual([1])
  act(cluster, "kubectl delete --ignore-not-found -f /opt/addons/monitoring.yaml", 10)
  expect(cluster.reader.monitoring()).toEqual({ type: "not installed" })
})

test("discovery and scrapes outlast the first token, and no alert fires in a healthy cluster", () => {
  const cluster = shop.fork()
  cluster.run(minutes(80))
  act(cluster, "kubectl scale deploy/shop-api --replicas=3", 50)
  expect(valuesOf(cluster, 'up{app="shop-api"}')).toEqual([1, 1, 1])
  expect(valuesOf(cluster, "min(min_over_time(up[1h]))")).toEqual([1])
  expect(valuesOf(cluster, 'kube_deployment_spec_replicas{deployment="shop-api"}')).toEqual([3])
  expect(valuesOf(cluster, 'count_over_time(ALERTS{alertstate="firing"}[2h])')).toEqual([])
})

test.each([
  ["kubectl set image deploy/shop-web web=orrery.dev/shop/web:2.0", []],
  ["kubectl set image deploy/shop-api api=orrery.dev/shop/api:2.3", ["HighLatency"]],
  ["kubectl run crash --image=busybox:1.37 -- false", ["KubePodCrashLooping"]],
  ["kubectl create deployment typo --image=ngnix", ["KubeContainerWaiting", "KubeDeploymentReplicasMismatch"]],
  ["ssh node-2 systemctl stop kubelet", expect.arrayContaining(["KubeNodeNotReady", "TargetDown"])],
  [
    `kubectl patch -n monitoring configmap prometheus -p '{"data": {"prometheus.yml": "scrape: 1"}}'`,
    ["PrometheusBadConfig"],
  ],
])("the standard alerts after %s", (line, alerts) => {
  const cluster = shop.fork()
  cluster.sendToRunner({ type: "play/start", script: { traffic: users, goals: [{ name: "open", expect: "false" }] } })
  act(cluster, line, 280)
  expect(firingIn(cluster)).toEqual(alerts)
})

test("an invalid configuration leaves the previous one in force, until it is changed back", () => {
  const cluster = shop.fork()
  const edit = (script: string): string =>
    `kubectl get configmap -n monitoring prometheus -o yaml | sed ${script} | kubectl replace -f -`
  act(cluster, edit("s/global:/globe:/"), 170)
  expect(valuesOf(cluster, "prometheus_config_last_reload_successful")).toEqual([0])
  expect(act(cluster, "kubectl logs -n monitoring deploy/prometheus")).toContain("globe: unknown field")
  act(cluster, edit("s/globe:/global:/"), 170)
  expect(valuesOf(cluster, "prometheus_config_last_reload_successful")).toEqual([1])
})

test("ingress-nginx counts requests once its metrics are enabled", () => {
  const cluster = shop.fork()
  const patch =
    '[{"op": "add", "path": "/spec/template/spec/containers/0/args", "value": ["/nginx-ingress-controller", "--enable-metrics=true"]}]'
  act(
    cluster,
    "kubectl apply -f /opt/addons/ingress-nginx.yaml && kubectl create ingress shop --class=nginx --rule='/*=shop-web:80'",
  )
  act(cluster, `kubectl patch -n ingress-nginx daemonset ingress-nginx-controller --type=json -p '${patch}'`, 120)
  act(cluster, "curl -s node-1; curl -s node-2", 20)
  expect(
    valuesOf(
      cluster,
      'sum(nginx_ingress_controller_requests{exported_namespace="default", service="shop-web", status="200"})',
    ),
  ).toEqual([2])
})

test("a label with many values exhausts Prometheus' memory", () => {
  const cluster = shop.fork()
  const program = String.raw`const page = Array.from({length: 9000}, (_, i) => "visits{user=\"" + i + "\"} 1\n").join(""); require("http").createServer((_, response) => response.end(page)).listen(80)`
  act(cluster, "kubectl set resources -n monitoring deploy/prometheus -c prometheus --limits=memory=100Mi", 60)
  expect(valuesOf(cluster, "min(up)")).toEqual([1])
  act(
    cluster,
    `kubectl run app --image=node:22-alpine --annotations=prometheus.io/scrape=true -- node -e '${program}'`,
    90,
  )
  expect(act(cluster, "kubectl describe pods -n monitoring")).toContain("OOMKilled")
  expect(cluster.reader.monitoring()).toMatchObject({ type: "not running", pod: { namespace: "monitoring" } })
})

const plainDeployment = `apiVersion: v1
kind: ConfigMap
metadata: {name: prometheus}
data:
  prometheus.yml: |
    global: {scrape_interval: 5s}
    remote_write: [{url: "http://example.com"}]
    scrape_configs:
    - job_name: apiservers
      kubernetes_sd_configs: [{role: endpoints}]
      scheme: https
      tls_config: &tls {ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt}
      bearer_token_file: &token /var/run/secrets/kubernetes.io/serviceaccount/token
      relabel_configs:
      - {source_labels: [__meta_kubernetes_service_name, __meta_kubernetes_endpoint_port_name], action: keep, regex: kubernetes;https}
    - job_name: proxied
      kubernetes_sd_configs: [{role: node}]
      scheme: https
      tls_config: *tls
      bearer_token_file: *token
      relabel_configs:
      - {action: labelmap, regex: __meta_kubernetes_node_label_(.+)}
      - {target_label: __address__, replacement: "kubernetes.default.svc:443"}
      - {source_labels: [__meta_kubernetes_node_name], target_label: __metrics_path__, replacement: "/api/v1/nodes/\${1}/proxy/metrics/cadvisor"}
    - {job_name: anonymous, scheme: https, tls_config: {insecure_skip_verify: true}, kubernetes_sd_configs: [{role: node}]}
    - {job_name: untrusted, scheme: https, static_configs: [{targets: [kubernetes]}]}
    - {job_name: missing, static_configs: [{targets: [nowhere]}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: prometheus}
spec:
  selector: {matchLabels: {app: prometheus}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: prometheus}}
    spec:
      containers:
      - name: prometheus
        image: prom/prometheus
        volumeMounts: [{name: config, mountPath: /etc/prometheus}, {name: data, mountPath: /prometheus}]
      volumes: [{name: config, configMap: {name: prometheus}}, {name: data, persistentVolumeClaim: {claimName: data}}]
`

test("a plain Deployment needs access to its volume and a role, and its history follows its claim", () => {
  const cluster = boot({ ...defaultTopology, nodes: 2, zones: 1 })
  const logs = (): string => act(cluster, "kubectl logs deploy/prometheus")
  act(cluster, "kubectl apply -f -", 40, plainDeployment)
  expect(logs()).toContain("open /prometheus/queries.active: permission denied")
  act(cluster, "kubectl patch deploy prometheus -p 'spec: {template: {spec: {securityContext: {fsGroup: 65534}}}}'", 50)
  expect(logs()).toMatch(/remote_write is not simulated.*nodes is forbidden/s)
  act(cluster, "kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default", 80)
  expect(
    Object.fromEntries(
      prometheusIn(cluster)
        .targets()
        .map(({ job, lastError }) => [job, lastError]),
    ),
  ).toEqual({
    apiservers: "",
    proxied: "",
    anonymous: "server returned HTTP status 401 Unauthorized",
    untrusted: expect.stringContaining("certificate signed by unknown authority"),
    missing: 'Get "http://nowhere/metrics": dial tcp: lookup nowhere: no such host',
  })
  act(cluster, "kubectl exec deploy/prometheus -- kill -HUP 1", 1)
  expect(logs().match(/Completed loading/g)).toHaveLength(2)
  act(cluster, "kubectl cordon $(kubectl get pods -o jsonpath='{..nodeName}') && kubectl delete pods --all", 60)
  expect(valuesOf(cluster, 'machine_cpu_cores{kubernetes_io_hostname="node-1"} offset 65s')).toEqual([4])
})

describe("a goal's test grades an alert", () => {
  const goal = {
    name: "alert",
    test: [
      { run: "kubectl rollout restart deploy/shop-api", expect: "!firing('Errors')", throughout: "2m" },
      {
        run: "kubectl set image deploy/shop-api api=orrery.dev/shop/api:2.2",
        expect: "firing('Errors')",
        within: "3m",
      },
    ],
  }
  const errors = 'sum(rate(http_requests_total{code="500"}[1m])) > 0'

  test.each([
    [{ expr: errors, for: "1m" }, "passed", /^$/],
    [{ expr: errors, for: "10m" }, "open", /set image.*is still pending after 2m\d+s, because its `for` is 10m/],
    [{ expr: "http_errors > 0" }, "open", /is not firing, because `http_errors > 0` returns nothing/],
    [
      { expr: "changes(kube_deployment_metadata_generation[1m]) > 0" },
      "open",
      /rollout restart.*is firing for .*shop-api.*but should be quiet/,
    ],
    [{ expr: "up > 5%" }, "open", /no alerting rule.*was rejected.*parse error/s],
    [{ alert: "Other", expr: errors }, "open", /no alerting rule named `Errors`/],
  ])("%j", (rule, state, feedback) => {
    const cluster = shop.fork()
    const spec = { groups: [{ name: "shop", rules: [{ alert: "Errors", ...rule }] }] }
    act(
      cluster,
      "kubectl apply -f -",
      45,
      JSON.stringify({
        apiVersion: "monitoring.coreos.com/v1",
        kind: "PrometheusRule",
        metadata: { name: "shop" },
        spec,
      }),
    )
    cluster.sendToRunner({ type: "play/start", script: { traffic: users, goals: [goal] } })
    cluster.run(seconds(5))
    expect(cluster.feedbackOn("alert")).toMatch(feedback)
    expect(cluster.scenarioRun?.goals[0]?.state).toBe(state)
  })
})

test.each([
  ["promql('count(up{app=\"shop-web\"})')[0].value == 4", /returns 3, but should be 4/],
  ["promql('nothing').size() > 0", /The query `nothing` returns nothing/],
  ["promql('up').all(s, s.value == 0)", /The query `up` returns 1, but should be 0/],
  ["promql('sum(').size() > 0", /The query `sum\(` fails with/],
])("explains %s", (condition, feedback) => {
  const cluster = shop.fork()
  cluster.sendToRunner({ type: "play/start", script: { goals: [{ name: "goal", expect: condition }] } })
  cluster.run(seconds(1))
  expect(cluster.feedbackOn("goal")).toMatch(feedback)
})
