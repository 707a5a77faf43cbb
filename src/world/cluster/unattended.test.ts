// A timer that is set for a time in the past fires again at once, and simulated time all but stops.
import { expect, test } from "vitest"
import { minutes, plus, seconds } from "../../core/base/time.ts"
import { Lab } from "../../dev/testing/lab.ts"

const pod = (more = "") => `spec:
      containers: [{name: a, image: nginx, readinessProbe: {httpGet: {port: 81}, periodSeconds: 60}}]
      ${more}`
const workload = (kind: string, spec: string) => `kind: ${kind}
apiVersion: apps/v1
spec:
  ${spec}
  minReadySeconds: 20
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    ${pod()}`
const job = (spec: string) => `kind: Job
apiVersion: batch/v1
spec:
  ${spec}
  template:
    ${pod("restartPolicy: Never")}`
const cronJob = (spec: string) => `kind: CronJob
apiVersion: batch/v1
spec:
  schedule: "* * * * *"
  ${spec}
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: nginx}]}}}}`

/** Objects that wait for a deadline, or for something that never happens. */
const objects = [
  workload("Deployment", "progressDeadlineSeconds: 60"),
  workload("Deployment", "progressDeadlineSeconds: 60\n  paused: true"),
  workload("StatefulSet", ""),
  workload("DaemonSet", ""),
  job("activeDeadlineSeconds: 60"),
  job("activeDeadlineSeconds: 60\n  suspend: true"),
  job("activeDeadlineSeconds: 5\n  ttlSecondsAfterFinished: 60"),
  cronJob("concurrencyPolicy: Forbid\n  startingDeadlineSeconds: 10"),
  cronJob("suspend: true"),
  "kind: Pod\napiVersion: v1\nspec: {activeDeadlineSeconds: 60, containers: [{name: a, image: nginx}]}",
  "kind: Service\napiVersion: v1\nspec: {type: LoadBalancer, ports: [{port: 80}]}",
  "kind: PersistentVolumeClaim\napiVersion: v1\nspec: {storageClassName: shared, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}",
  "kind: PodDisruptionBudget\napiVersion: policy/v1\nspec: {minAvailable: 1, selector: {}}",
  "kind: HorizontalPodAutoscaler\napiVersion: autoscaling/v2\nspec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: o0}}",
  "kind: Namespace\napiVersion: v1",
]
const manifests = objects
  .map((text, i) =>
    `metadata: {name: NAME, labels: {held: "yes"}, finalizers: [example.com/hold]}\n${text}`.replaceAll(
      "NAME",
      `o${i}`,
    ),
  )
  .join("\n---\n")
const kinds = "deploy,sts,ds,job,cj,pod,svc,pvc,pdb,hpa,ns"

test.each([
  ["left alone", "true", 0],
  ["deleted but held by a finalizer", `kubectl delete ${kinds} -l held --wait=false`, objects.length],
  ["on a node that crashes", "ssh node-1 poweroff", 0],
])("objects that are %s cost few events after their deadlines @slow", (_, command, terminating) => {
  const lab = new Lab(1, { nodes: 1 })
  lab.line(`kubectl create -f - <<'END'\n${manifests}\nEND\nsleep 15; ${command}`)
  lab.run(seconds(30))
  const held = [...new Set(manifests.match(/(?<=^kind: )\w+/gm))]
    .flatMap((kind) => lab.all(kind))
    .map(({ metadata }) => metadata as { labels?: object; deletionTimestamp?: string })
    .filter(({ labels = {} }) => "held" in labels)
  expect(held).toHaveLength(objects.length)
  expect(held.filter((each) => each.deletionTimestamp)).toHaveLength(terminating)

  const eventsMax = 100_000
  expect(lab.world.run(plus(lab.world.now, minutes(8)), eventsMax)).toBeLessThan(eventsMax)
})
