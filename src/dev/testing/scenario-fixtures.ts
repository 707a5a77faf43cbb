import type { WrittenScript } from "../../world/scenarios/script/written.ts"

/** Three web servers and their Service. */
export const shop = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: nginx, ports: [{containerPort: 80}], readinessProbe: {httpGet: {path: /, port: 80}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
`

/** A scenario in which a node crashes under traffic. The learner must get its Pods running elsewhere in time. */
export const outage: WrittenScript = {
  title: "A node dies",
  marks: ["before"],
  params: { victim: { pick: "nodes().map(n, n.name)" } },
  manifests: [{ name: "shop.yaml", text: shop }],
  traffic: [{ name: "users", to: "svc/web", rps: 20 }],
  timeline: [
    { name: "outage", at: "10s", fault: { kind: "NodeCrash", target: { names: ["{{ victim }}"] }, duration: "2m" } },
    {
      name: "told",
      when: "node(victim).ready != 'True'",
      do: { say: "{{ victim }} has been silent for {{ since('outage') }}." },
    },
    { name: "more", after: "told", do: { kubectl: "scale deployment/web --replicas=4" } },
  ],
  goals: [
    { name: "served", mode: "Always", expect: "traffic('users').success > 0.5" },
    {
      name: "recovered",
      since: "outage",
      within: "100s",
      stable: "5s",
      expect: "pods('app=web').filter(p, p.ready && p.node != victim).size() >= 3",
      unless: [
        {
          when: "pods('app=web').exists(p, p.node == victim && !p.terminating)",
          say: "Pods are still bound to {{ victim }}.",
        },
      ],
    },
  ],
}

/** The shop is turned off in the past. Serving users mitigates that, and three replicas fix it. */
export const stagedIncident: WrittenScript = {
  title: "The shop is down",
  past: "20s",
  outageCost: 4,
  manifests: [{ name: "shop.yaml", text: shop }],
  traffic: [{ name: "users", to: "svc/web", rps: 3 }],
  timeline: [{ name: "cause", at: "10s", do: { kubectl: "scale deployment/web --replicas=0" } }],
  goals: [
    {
      name: "mitigated",
      stage: "Mitigation",
      points: 4,
      within: "1m",
      expect: "traffic('users', duration('3s')).success == 1.0",
    },
    {
      name: "fixed",
      stage: "Fix",
      points: 6,
      within: "10m",
      expect: "endpoints('web').ready == 3",
      unless: [{ when: "true", say: "The shop needs three replicas." }],
    },
  ],
  hints: [{ after: "10s", text: "Count the Pods." }],
}
