import { expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { shop } from "../../../dev/testing/scenario-fixtures.ts"
import { defaultTopology } from "../../cluster/topology.ts"
import { BatchRunner } from "../../cluster/batch-runner.ts"
import type { FaultKind } from "./index.ts"

const runner = new BatchRunner(defaultTopology)

const late = `apiVersion: apps/v1
kind: Deployment
metadata: {name: late}
spec:
  selector: {matchLabels: {app: late}}
  template: {metadata: {labels: {app: late}}, spec: {containers: [{name: late, image: httpd}]}}
`

const oneNode: JsonObject = { target: { names: ["node-2"] } }
const nodeUnknown = "node('node-2').ready == 'Unknown'"
const nodeReady = "node('node-2').ready == 'True'"

interface FaultCase {
  readonly kind: FaultKind
  readonly fault?: JsonObject
  /** An action to perform during the fault. */
  readonly meanwhile?: JsonObject
  readonly during: string
  readonly after: string
}

const cases: readonly FaultCase[] = [
  { kind: "NodeCrash", fault: oneNode, during: `${nodeUnknown} && traffic('users').failed > 0`, after: nodeReady },
  { kind: "KernelHang", fault: oneNode, during: nodeUnknown, after: nodeReady },
  // The node's Pods keep serving, because only the kubelet is down.
  { kind: "KubeletDown", fault: oneNode, during: `${nodeUnknown} && traffic('users').failed == 0`, after: nodeReady },
  {
    kind: "RuntimeDown",
    fault: oneNode,
    during: "node('node-2').ready == 'False' && traffic('users').failed == 0",
    after: nodeReady,
  },
  { kind: "Partition", fault: oneNode, during: nodeUnknown, after: nodeReady },
  { kind: "AsymmetricPartition", fault: oneNode, during: nodeUnknown, after: nodeReady },
  {
    kind: "Latency",
    fault: { target: { names: ["node-1", "node-2", "node-3"] }, with: { delay: "300ms" } },
    during: "traffic('users').p99 > duration('300ms') && traffic('users').failed == 0",
    after: nodeReady,
  },
  { kind: "ZoneOutage", fault: { target: { zones: ["zone-b"] } }, during: nodeUnknown, after: nodeReady },
  {
    kind: "APIUnavailable",
    during: "lease('node-2').age > duration('30s') && traffic('users').failed == 0",
    after: "lease('node-2').age < duration('15s')",
  },
  {
    kind: "SchedulerDown",
    meanwhile: { kubectl: "scale deployment/web --replicas=4" },
    during: "pods('app=web').exists(p, p.node == '')",
    after: "pods('app=web').filter(p, p.ready).size() == 4",
  },
  {
    kind: "ControllerManagerDown",
    meanwhile: { kubectl: "scale deployment/web --replicas=4" },
    during: "get('Deployment', 'web').spec.replicas == 4 && pods('app=web').size() == 3",
    after: "pods('app=web').filter(p, p.ready).size() == 4",
  },
  ...(["CloudAPIOutage", "CloudControllerManagerDown"] as const).map((kind) => ({
    kind,
    meanwhile: { kubectl: "expose deployment/web --name=public --port=80 --type=LoadBalancer" },
    during: "since('meanwhile') > duration('1m') && !has(get('Service', 'public').status.loadBalancer.ingress)",
    after: "has(get('Service', 'public').status.loadBalancer.ingress)",
  })),
  {
    kind: "RegistryOutage",
    meanwhile: { apply: { name: "late.yaml", text: late } },
    during: "pods('app=late').exists(p, p.reason == 'ImagePullBackOff')",
    after: "pods('app=late').exists(p, p.ready)",
  },
  {
    kind: "ImagePullError",
    fault: { target: { names: ["httpd"] } },
    meanwhile: { apply: { name: "late.yaml", text: late } },
    during: "pods('app=late').exists(p, p.reason == 'ErrImagePull')",
    after: "pods('app=late').exists(p, p.ready)",
  },
  {
    kind: "CrashLoop",
    fault: { target: { selector: "app=web" } },
    during: "pods('app=web').all(p, p.restarts >= 3 && !p.ready)",
    after: "pods('app=web').all(p, p.ready && p.restarts > 1)",
  },
  {
    kind: "ReadinessFail",
    fault: { target: { selector: "app=web", count: 2 } },
    during: "endpoints('web').ready == 1",
    after: "endpoints('web').ready == 3",
  },
  {
    kind: "StaleProxyRules",
    meanwhile: { kubectl: "rollout restart deployment/web" },
    during: "endpoints('web').ready == 3 && traffic('users').failed > 20",
    after: "endpoints('web').ready == 3",
  },
  {
    kind: "DNSFailure",
    during: "traffic('users').failed > 20 && endpoints('web').ready == 3",
    after: "pods('k8s-app=kube-dns', 'kube-system').all(p, p.ready)",
  },
]

test.each(cases)("$kind shows its symptom and recovers @slow", ({ kind, fault = {}, meanwhile, during, after }) => {
  const script = {
    manifests: [{ name: "shop.yaml", text: shop }],
    traffic: [{ name: "users", to: "svc/web", rps: 10 }],
    timeline: [
      { name: "fault", at: "5s", fault: { kind, duration: "150s", ...fault } },
      ...(meanwhile ? [{ name: "meanwhile", at: "10s", do: meanwhile }] : []),
    ],
    goals: [
      { name: "during", since: "fault", expect: during, within: "149s" },
      {
        name: "after",
        since: "fault",
        expect: `since('fault') > duration('150s') && ${after}`,
        within: "12m",
        stable: "5s",
      },
    ],
  }
  const { status, why, goals, steps } = runner.run(script, 1).scenarioRun
  expect({
    status,
    why,
    goals: goals.map(({ name, state }) => `${name} ${state}`),
    problems: steps.map(({ problem }) => problem).join(""),
  }).toEqual({ status: "passed", why: "", goals: ["during passed", "after passed"], problems: "" })
})
