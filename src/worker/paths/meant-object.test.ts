// Where several Pods or rules could explain a stop, the feedback is about the one that the learner has to change.
import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { endOf, leadingTrack } from "../../teaching/path/contract.ts"
import { objectPath } from "../../teaching/path/object-path.ts"
import { causesBehind } from "../../teaching/diagnosis/leads.ts"
import { clusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { outcomeOf, pathOfCommand } from "../fixtures/paths.ts"
import { viewHosts } from "../observers/host-view.ts"

const start = boot(defaultTopology)

function after(...commands: readonly string[]): HeadlessCluster {
  const cluster = start.fork()
  for (const command of commands) {
    expect(cluster.command(command).problem, command).toBe("")
    cluster.run(seconds(15))
  }
  return cluster
}

test.each(["deployments", "services"])("in a rollout, %s are diagnosed by the new Pod @medium", (plural) => {
  const { kernel } = after(
    "kubectl create deployment web --image=nginx:nope -- false; kubectl expose deployment web --port=80",
    "kubectl set image deployment web nginx=nginx:1.27",
  )
  const [key, snapshot] = [`${plural}/default/web`, clusterSnapshot(kernel, viewHosts(kernel))]
  const track = leadingTrack(objectPath(key, snapshot)!)!
  for (const shown of [causesBehind([{ type: "object", key }], snapshot), endOf(track)?.sentences]) {
    expect(JSON.stringify(shown)).toContain("not/ended")
    expect(JSON.stringify(shown)).not.toContain("nope")
  }
})

test.each(["", "from: [{namespaceSelector: {}}],"])(
  "a rule for the port beats one for every peer: %j @medium",
  (peers) => {
    const rules = `{${peers} ports: [{port: 9090}]}, {from: [{podSelector: {matchLabels: {run: clinet}}}], ports: [{port: 80}]}`
    const cluster = after(
      "kubectl run web --image=nginx:1.27 --port=80 --expose; kubectl run client --image=curlimages/curl -- sleep 3600",
      `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {podSelector: {matchLabels: {run: web}}, ingress: [${rules}]}}' | kubectl apply -f -`,
    )
    expect(outcomeOf(pathOfCommand(cluster, () => cluster.command("kubectl exec client -- curl -m 2 web")))).toBe(
      "stopped at policy: NetworkPolicy p, spec.ingress[1].from",
    )
  },
)
