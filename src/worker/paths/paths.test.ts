import { describe, expect, test } from "vitest"
import { micros, plus, seconds, type Micros } from "../../core/base/time.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import { pathText } from "../../messages/path-text.ts"
import type { Path } from "../../teaching/path/contract.ts"
import { objectPath } from "../../teaching/path/object-path.ts"
import { apiSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { boot } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { outcomeOf, pathOfCommand, pathOfObject, pathsOfObjects, snapshotOf } from "../fixtures/paths.ts"
import { PacketCapture } from "../observers/packets/packet-capture.ts"
import { followedAmong, inOrderOfTime, withoutFreshRepeats } from "./learners-requests.ts"
import { pathOfRequest } from "./request-path.ts"

openCatalogue()
const booted = boot(defaultTopology)
const textOf = (path: Path | undefined) => (path ? pathText(path) : "")
const statesOf = (path: Path | undefined) =>
  path?.tracks.map(({ gates }) => gates.map(({ name, state }) => `${name} ${state}`).join(", "))

function after(...commands: string[]) {
  const cluster = booted.fork()
  for (const command of commands) {
    cluster.command(command)
    cluster.run(seconds(25))
  }
  return cluster
}

const pod = (spec: string) =>
  `echo '--- {apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {${spec}}}' | kubectl apply -f -`
const nginx = (more = "") => `containers: [{name: c, image: "nginx:1.27", ${more}}]`

test("in a new cluster, every path is complete", () => {
  const outcomes = [...pathsOfObjects(booted).values()].map(outcomeOf)
  expect([outcomes.length > 6, new Set(outcomes)]).toEqual([true, new Set(["complete"])])
})

describe("a Pod", () => {
  test("that works has passed only the gates that apply to it", () => {
    expect(statesOf(pathOfObject(after(pod(nginx())), "pods/default/p"))).toEqual([
      "created passed, scheduled passed, network passed, image passed, running passed, ready passed",
    ])
  })

  test("whose probe runs a shell's builtin says that it is not a program", () => {
    const path = pathOfObject(after(pod(nginx('readinessProbe: {exec: {command: [exit, "0"]}}'))), "pods/default/p")
    expect(outcomeOf(path)).toBe("stopped at ready: Pod p, spec.containers[c].readinessProbe.exec.command")
    expect(textOf(path)).toContain("exit is not a program")
  })

  test("with an init container stops at a volume that cannot be mounted, and has reached nothing after it", () => {
    const spec = `volumes: [{name: v, secret: {secretName: s}}], initContainers: [{name: i, image: "busybox:1.37"}], ${nginx("volumeMounts: [{name: v, mountPath: /v}]")}`
    const path = pathOfObject(after(pod(spec)), "pods/default/p")
    expect(outcomeOf(path)).toBe("stopped at volumes: Pod p, spec.volumes[v].secret.secretName")
    expect(statesOf(path)?.[0]).toContain("network unreached, init unreached")
  })

  test("never shows a Secret's value", () => {
    const env = "env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: pass}}}]"
    const path = pathOfObject(
      after("kubectl create secret generic s --from-literal=password=hunter2", pod(nginx(env))),
      "pods/default/p",
    )
    expect(textOf(path)).toContain("keys: password")
    expect(JSON.stringify(path)).not.toMatch(/hunter2|aHVudGVyMg/)
  })
})

test("a stuck rollout has one track for its new Pods, and one for the old @medium", () => {
  const cluster = after(
    "kubectl create deployment web --image=nginx:1.27 --replicas=3",
    "kubectl set image deployment/web nginx=nginx:1.72",
  )
  expect(textOf(pathOfObject(cluster, "deployments/default/web")).split("\n").slice(1, 3)).toEqual([
    "  1 Pod of web: ✓ Created  ✓ Scheduled  ✓ Network  ✗ Image  · Running  · Ready",
    "  3 Pods of web: ✓ Created  ✓ Scheduled  ✓ Network  ✓ Image  ✓ Running  ✓ Ready",
  ])
})

test("without a view of the machines, a node's path says only what the API reports", () => {
  const cluster = after("ssh node-1 systemctl stop kubelet", "sleep 40")
  expect(outcomeOf(pathOfObject(cluster, "nodes/node-1"))).toBe("stopped at kubelet")
  const seen = objectPath("nodes/node-1", apiSnapshot(cluster.kernel))
  expect(statesOf(seen)).toEqual(["registered passed, ready stopped"])
  expect(textOf(seen)).not.toContain("is stopped")
})

describe("a request to the API server", () => {
  const sent = (command: string, cluster = booted.fork()) => pathOfCommand(cluster, () => cluster.command(command))

  test("stops at admission in a restricted namespace, with what the level requires", () => {
    const cluster = after("kubectl label namespace default pod-security.kubernetes.io/enforce=restricted")
    const path = sent("kubectl run x --image=nginx", cluster)
    expect(outcomeOf(path)).toBe(
      "stopped at admission: Pod x, spec.containers[x].securityContext.allowPrivilegeEscalation",
    )
    expect(textOf(path)).toMatch(/runAsNonRoot \(x\): .*requires: true/)
  })

  test("is, for auth can-i, the action that was asked about, and ends at authorization", () => {
    const cluster = after(
      "kubectl create role r --verb=get --resource=pods; kubectl create rolebinding b --role=r --user=jane",
    )
    const path = sent("kubectl auth can-i delete pods --as=jane", cluster)
    expect([path?.tracks[0]?.label, statesOf(path)]).toEqual([
      "delete pods",
      ["authentication passed, authorization stopped"],
    ])
    expect(outcomeOf(path)).toBe("stopped at authorization: Role r, rules[0].verbs")
    expect(outcomeOf(sent("kubectl auth can-i get pods --as=jane", cluster))).toBe("complete")
  })

  test("is the write of kubectl apply, and not the read that has found nothing", () => {
    expect(sent(pod(nginx()))?.tracks.map(({ label }) => label)).toEqual(["create pods p"])
  })

  test("is the refused one of several", () => {
    expect(outcomeOf(sent("kubectl create configmap A_; kubectl create configmap b"))).toMatch(/^stopped at validation/)
  })
})

test("an earlier request keeps its stop after the repair, and says that its cause is gone @medium", () => {
  const cluster = after(
    "kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80 --target-port=81",
    "kubectl run client --image=busybox:1.37 -- sleep 3600",
  )
  const capture = new PacketCapture(cluster.kernel)
  cluster.command("kubectl exec client -- wget -qO- web")
  const [request] = capture.commands
  cluster.command(`kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`)
  const path = request && pathOfRequest(request, snapshotOf(cluster))
  expect(outcomeOf(path)).toBe("stopped at port")
  expect(textOf(path)).toContain("the cluster shows no cause for it now")
})

test("an earlier request says so if the object that it blames was edited after it @medium", () => {
  const cluster = after(
    "kubectl create deployment web --image=nginx:1.27 --replicas=0; kubectl expose deployment web --port=80",
  )
  const capture = new PacketCapture(cluster.kernel)
  cluster.command(
    "curl web; sleep 2; kubectl set image deploy/web nginx=nginx:1.72; kubectl scale deploy web --replicas=1; sleep 20",
  )
  expect(textOf(pathOfRequest(capture.commands[0]!, snapshotOf(cluster)))).toContain(
    "Deployment web was changed after this request",
  )
})

test("an open path follows the request that has failed through its repair, until it is sent again", () => {
  const cluster = booted.fork()
  const capture = new PacketCapture(cluster.kernel)
  const followedAfter = (command: string) => {
    cluster.command(command)
    const requests = inOrderOfTime(capture.api.all)
    return outcomeOf(pathOfRequest(followedAmong(requests, requests.at(-1))!, snapshotOf(cluster)))
  }
  expect(followedAfter("kubectl get pods --as=jane")).toBe("stopped at authorization")
  expect(followedAfter("kubectl create rolebinding b --clusterrole=view --user=jane; sleep 1")).toBe(
    "stopped at authorization",
  )
  expect(followedAfter("kubectl get pods --as=jane")).toBe("complete")
})

test("a repeated request replaces the earlier one once it is answered or slow", () => {
  const cluster = after(
    "kubectl create deployment web --image=nginx:1.27",
    "kubectl create service nodeport web --tcp=80 --node-port=30080",
  )
  const capture = new PacketCapture(cluster.kernel)
  const outcomesAt = (now: Micros) => withoutFreshRepeats(capture.commands, now).map(({ summary }) => summary.outcome)
  cluster.command("curl node-1:30080")
  cluster.start("curl node-1:30080")
  cluster.runUntil(() => capture.commands.length === 2, seconds(1), micros(10))
  expect(outcomesAt(cluster.kernel.now)).toEqual(["succeeded"])
  expect(outcomesAt(plus(cluster.kernel.now, seconds(1)))).toEqual(["succeeded", "pending"])
  cluster.run(seconds(0.2))
  expect(outcomesAt(cluster.kernel.now)).toEqual(["succeeded", "succeeded"])
})

test("a workload that owns itself has a path, and a Deployment's earlier ReplicaSet has none @medium", () => {
  const cluster = after("kubectl create deployment web --image=nginx:1.27")
  const earlier = cluster.command("kubectl get replicasets -o jsonpath={.items[0].metadata.name}").output.trim()
  const owner = `{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"'$(kubectl get deploy web -o jsonpath={.metadata.uid})'","controller":true}`
  cluster.command(
    `kubectl set image deploy/web nginx=nginx:1.26; sleep 30; kubectl patch deploy web -p '{"metadata":{"ownerReferences":[${owner}]}}'`,
  )
  expect(
    [`replicasets/default/${earlier}`, "deployments/default/web"].map((key) => outcomeOf(pathOfObject(cluster, key))),
  ).toEqual(["no path", "complete"])
})

test("a drain that has waited for its Pods to go has a complete path", () => {
  const cluster = after(pod(`nodeName: node-1, ${nginx()}`))
  const path = pathOfCommand(cluster, () => cluster.command("kubectl drain node-1 --force --ignore-daemonsets"))
  expect(outcomeOf(path)).toBe("complete")
})
