import { describe, expect, it } from "vitest"
import type { JsonObject } from "../core/base/json.ts"
import { viewHosts } from "../worker/observers/host-view.ts"
import { WhyScript } from "../dev/testing/why-script.ts"
import { openCatalogue } from "./catalogue.ts"
import { explanationText } from "./explanation-text.ts"

openCatalogue()

/** Runs a script of actions and questions, and returns the explanations as text. Times are simulated seconds. */
const explanationsOf = (manifests: Readonly<Record<string, JsonObject>>, script: string): string =>
  new WhyScript(manifests, viewHosts)
    .execute(script)
    .map((explanation) => explanationText(explanation, (at) => (at / 1e6).toFixed(1).padStart(6)))
    .join("\n\n")

const container = (more: JsonObject = {}): JsonObject => ({ name: "web", image: "nginx:1.27", ...more })

function deployment(
  name: string,
  of: {
    readonly container?: JsonObject
    readonly replicas?: number
    readonly spec?: JsonObject
    readonly pod?: JsonObject
  } = {},
): JsonObject {
  const template = { metadata: { labels: { app: name } }, spec: { ...of.pod, containers: [container(of.container)] } }
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name },
    spec: { replicas: of.replicas ?? 3, selector: { matchLabels: { app: name } }, ...of.spec, template },
  }
}

const service: JsonObject = {
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "web" },
  spec: { selector: { app: "web" }, ports: [{ port: 80 }] },
}

describe("why", () => {
  it("explains the replacement of a deleted Pod @slow", () => {
    expect(
      explanationsOf(
        { web: deployment("web") },
        `
      apply web
      run 30s
      kubectl delete pod {first web}
      run 40s
      why pods/default/{last web}
    `,
      ),
    ).toMatchInlineSnapshot(`
      "Why does it exist?
          90.0  Pod web-w5kwjmnsxk-6q6pr created.
          90.0  ReplicaSet controller: web-w5kwjmnsxk has 2 of 3 desired Pods, so the controller reconciles it by creating one.
          90.0  Pod web-w5kwjmnsxk-4tkl7 is terminating, with a grace period of 30 s.
          90.0  You ran kubectl delete pod web-w5kwjmnsxk-4tkl7
      Why on this node?
          90.0  Scheduler: Pod web-w5kwjmnsxk-6q6pr assigned to node-1.
          90.0  The scheduler selected node-1 for default/web-w5kwjmnsxk-6q6pr on attempt 1. Nodes: 3 feasible, 1 filtered out.
          90.0  Pod web-w5kwjmnsxk-6q6pr created.
      Why is it in this state?
          90.6  kubelet: Pod web-w5kwjmnsxk-6q6pr is ready.
          90.6  The kubelet on node-1 started container web in web-w5kwjmnsxk-6q6pr.
          90.0  Scheduler: Pod web-w5kwjmnsxk-6q6pr assigned to node-1.
          90.0  The scheduler selected node-1 for default/web-w5kwjmnsxk-6q6pr on attempt 1. Nodes: 3 feasible, 1 filtered out.
          90.0  Pod web-w5kwjmnsxk-6q6pr created."
    `)
  })

  it("explains a Pod evicted after its machine crashed @slow", () => {
    const tolerations = ["not-ready", "unreachable"].map((key) => ({
      key: `node.kubernetes.io/${key}`,
      operator: "Exists",
      effect: "NoExecute",
      tolerationSeconds: 30,
    }))
    expect(
      explanationsOf(
        {
          web: deployment("web", {
            pod: { tolerations, nodeSelector: { "kubernetes.io/hostname": "node-2" } },
            replicas: 1,
          }),
        },
        `
      apply web
      run 30s
      crash node-2
      run 120s
      why pods/default/{first web}
      why nodes/node-2 Ready
    `,
      ),
    ).toMatchInlineSnapshot(`
      "Cause
        The machine node-2 is off. The control plane sees only missed heartbeats.
      Why does it exist?
          60.1  Pod web-d6fxstg9dr-58wmt created.
          60.0  ReplicaSet controller: web-d6fxstg9dr has 0 of 1 desired Pod, so the controller creates 1.
          60.0  Deployment controller: ReplicaSet web-d6fxstg9dr scaled from 0 to 1 replica.
          60.0  The Deployment controller found no ReplicaSet for the Pod template of web, so it created web-d6fxstg9dr (revision 1, replicas: 1).
          60.0  Deployment web created.
          60.0  You ran kubectl apply -f -
      Why on this node?
          60.1  Scheduler: Pod web-d6fxstg9dr-58wmt assigned to node-2.
          60.1  The scheduler selected node-2 for default/web-d6fxstg9dr-58wmt on attempt 1. Nodes: 1 feasible, 3 filtered out.
          60.1  Pod web-d6fxstg9dr-58wmt created.
      Why is it in this state?
         134.5  Node lifecycle controller: Pod web-d6fxstg9dr-58wmt is marked not ready because its node is unreachable.
         134.5  The node lifecycle controller marked Pod web-d6fxstg9dr-58wmt not ready because its node node-2 is not ready (NodeStatusUnknown).
         134.5  Node lifecycle controller: Node node-2 did not renew its Lease within the grace period, so its Ready condition is Unknown. The control plane cannot tell a crash from a network partition.
         134.5  The node lifecycle controller has seen no heartbeat from node-2 since its Lease renewal at 12:01:23, exceeding the 50 s grace period.
          83.7  node-2 sent its last heartbeat (Lease renewal) at 12:01:23.
          90.0  You crashed the machine node-2.
      Why is it being deleted?
         164.6  Pod web-d6fxstg9dr-58wmt is terminating, with a grace period of 30 s.
         164.6  Taint eviction controller: Pod web-d6fxstg9dr-58wmt is evicted: its 30 s toleration for node.kubernetes.io/unreachable on node-2 has expired.
         134.6  Node lifecycle controller: Taint node.kubernetes.io/unreachable:NoExecute added to node-2.
         134.6  The node lifecycle controller tainted node-2 with node.kubernetes.io/unreachable:NoExecute. Ready has been Unknown since 12:02:14 (NodeStatusUnknown).
         134.5  Node lifecycle controller: Taint node.kubernetes.io/unreachable:NoSchedule added to node-2.
         134.5  The node lifecycle controller tainted node-2 with node.kubernetes.io/unreachable:NoSchedule. Ready has been Unknown since 12:02:14 (NodeStatusUnknown).
         134.5  Node lifecycle controller: Node node-2 did not renew its Lease within the grace period, so its Ready condition is Unknown. The control plane cannot tell a crash from a network partition.
         134.5  The node lifecycle controller has seen no heartbeat from node-2 since its Lease renewal at 12:01:23, exceeding the 50 s grace period.
          83.7  node-2 sent its last heartbeat (Lease renewal) at 12:01:23.
          90.0  You crashed the machine node-2.
      What is it waiting for?
        web-d6fxstg9dr-58wmt stays Terminating until the kubelet on node-2 confirms that its containers have stopped. That kubelet is not reporting.
          The kubelet on node-2 has not renewed its Lease since 12:01:23.
            The machine node-2 is off. The control plane sees only missed heartbeats.

      Cause
        The machine node-2 is off. The control plane sees only missed heartbeats.
      What caused this condition?
         134.5  The Ready condition of node-2 is Unknown: NodeStatusUnknown. Kubelet stopped posting node status.
         134.5  The node lifecycle controller has seen no heartbeat from node-2 since its Lease renewal at 12:01:23, exceeding the 50 s grace period.
          83.7  node-2 sent its last heartbeat (Lease renewal) at 12:01:23.
          90.0  You crashed the machine node-2.
      What is it waiting for?
        The kubelet on node-2 has not renewed its Lease since 12:01:23.
          The machine node-2 is off. The control plane sees only missed heartbeats.
        The instance of node-2 is stopped but still exists, so the cloud controller manager has tainted the Node instead of deleting it."
    `)
  })

  it("explains a Pod that is Pending because no node has enough cpu @slow", () => {
    expect(
      explanationsOf(
        { big: deployment("big", { replicas: 1, container: { resources: { requests: { cpu: "6" } } } }) },
        `
      apply big
      run 30s
      why pods/default/{first big}
      why pods/default/{first big} PodScheduled
    `,
      ),
    ).toMatchInlineSnapshot(`
      "Cause
        The Pod requests more cpu than is unreserved on node-1.
      Why does it exist?
          60.1  Pod big-mxfx88kb94-6fqnt created.
          60.0  ReplicaSet controller: big-mxfx88kb94 has 0 of 1 desired Pod, so the controller creates 1.
          60.0  Deployment controller: ReplicaSet big-mxfx88kb94 scaled from 0 to 1 replica.
          60.0  The Deployment controller found no ReplicaSet for the Pod template of big, so it created big-mxfx88kb94 (revision 1, replicas: 1).
          60.0  Deployment big created.
          60.0  You ran kubectl apply -f -
      What is it waiting for?
        The scheduler found no node for big-mxfx88kb94-6fqnt: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 Insufficient cpu. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.
          control-plane: node(s) had untolerated taint(s) (TaintToleration)
          node-1: Insufficient cpu (NodeResourcesFit)
          node-2: Insufficient cpu (NodeResourcesFit)
          node-3: Insufficient cpu (NodeResourcesFit)

      Cause
        The Pod requests more cpu than is unreserved on node-1.
      What caused this condition?
          60.1  The PodScheduled condition of big-mxfx88kb94-6fqnt is False: Unschedulable. 0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 Insufficient cpu. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.
          60.1  The scheduler could not schedule default/big-mxfx88kb94-6fqnt on attempt 1: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 Insufficient cpu. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.
          60.1  Pod big-mxfx88kb94-6fqnt created.
          60.0  ReplicaSet controller: big-mxfx88kb94 has 0 of 1 desired Pod, so the controller creates 1.
          60.0  Deployment controller: ReplicaSet big-mxfx88kb94 scaled from 0 to 1 replica.
          60.0  The Deployment controller found no ReplicaSet for the Pod template of big, so it created big-mxfx88kb94 (revision 1, replicas: 1).
          60.0  Deployment big created.
          60.0  You ran kubectl apply -f -
      What is it waiting for?
        The scheduler found no node for big-mxfx88kb94-6fqnt: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 Insufficient cpu. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.
          control-plane: node(s) had untolerated taint(s) (TaintToleration)
          node-1: Insufficient cpu (NodeResourcesFit)
          node-2: Insufficient cpu (NodeResourcesFit)
          node-3: Insufficient cpu (NodeResourcesFit)"
    `)
  })

  it("explains a Pod that is Pending because the only node that it selects is cordoned @slow", () => {
    expect(
      explanationsOf(
        { web: deployment("web", { replicas: 1, pod: { nodeSelector: { "kubernetes.io/hostname": "node-1" } } }) },
        `
      kubectl cordon node-1
      run 10s
      apply web
      run 30s
      why pods/default/{first web} PodScheduled
    `,
      ),
    ).toMatchInlineSnapshot(`
      "Cause
        node-1 is cordoned, so the scheduler places no Pod there.
        The Pod's node selector or node affinity does not match the labels of node-2.
      What caused this condition?
          70.0  The PodScheduled condition of web-lvwngxjcws-c6bgl is False: Unschedulable. 0/4 nodes are available: 1 node(s) had untolerated taint(s), 1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.
          70.0  The scheduler could not schedule default/web-lvwngxjcws-c6bgl on attempt 1: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.
          70.0  Pod web-lvwngxjcws-c6bgl created.
          70.0  ReplicaSet controller: web-lvwngxjcws has 0 of 1 desired Pod, so the controller creates 1.
          70.0  Deployment controller: ReplicaSet web-lvwngxjcws scaled from 0 to 1 replica.
          70.0  The Deployment controller found no ReplicaSet for the Pod template of web, so it created web-lvwngxjcws (revision 1, replicas: 1).
          70.0  Deployment web created.
          70.0  You ran kubectl apply -f -
      What is it waiting for?
        The scheduler found no node for web-lvwngxjcws-c6bgl: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.
          node-1: node(s) were unschedulable (NodeUnschedulable)
          control-plane: node(s) had untolerated taint(s) (TaintToleration)
          node-2: node(s) didn't match Pod's node affinity/selector (NodeAffinity)
          node-3: node(s) didn't match Pod's node affinity/selector (NodeAffinity)"
    `)
  })

  it("explains a misspelled image @slow", () => {
    expect(
      explanationsOf(
        { web: deployment("web", { replicas: 1, container: { image: "ngnix:1.27" } }) },
        `
      apply web
      run 30s
      why pods/default/{first web}
    `,
      ),
    ).toMatchInlineSnapshot(`
      "Cause
        The registry refuses to serve ngnix:1.27. Its name is wrong, or the Pod lacks a valid image pull secret.
      Why does it exist?
          60.1  Pod web-tp472hj48j-pbjrs created.
          60.0  ReplicaSet controller: web-tp472hj48j has 0 of 1 desired Pod, so the controller creates 1.
          60.0  Deployment controller: ReplicaSet web-tp472hj48j scaled from 0 to 1 replica.
          60.0  The Deployment controller found no ReplicaSet for the Pod template of web, so it created web-tp472hj48j (revision 1, replicas: 1).
          60.0  Deployment web created.
          60.0  You ran kubectl apply -f -
      Why on this node?
          60.1  Scheduler: Pod web-tp472hj48j-pbjrs assigned to node-1.
          60.1  The scheduler selected node-1 for default/web-tp472hj48j-pbjrs on attempt 1. Nodes: 3 feasible, 1 filtered out.
          60.1  Pod web-tp472hj48j-pbjrs created.
      Why is it in this state?
          85.7  kubelet: Container web in Pod web-tp472hj48j-pbjrs is waiting: ErrImagePull. rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/ngnix:1.27": failed to resolve reference "docker.io/library/ngnix:1.27": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed
          85.7  The kubelet on node-1 is backing off for another 6 s before pulling ngnix:1.27 for web-tp472hj48j-pbjrs: rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/ngnix:1.27": failed to resolve reference "docker.io/library/ngnix:1.27": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed
          71.7  The kubelet on node-1 could not pull ngnix:1.27 for web-tp472hj48j-pbjrs: rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/ngnix:1.27": failed to resolve reference "docker.io/library/ngnix:1.27": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed. It is backing off for 20 s.
          60.8  The kubelet on node-1 is backing off for another 10 s before pulling ngnix:1.27 for web-tp472hj48j-pbjrs: rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/ngnix:1.27": failed to resolve reference "docker.io/library/ngnix:1.27": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed
          60.1  Scheduler: Pod web-tp472hj48j-pbjrs assigned to node-1.
          60.1  The scheduler selected node-1 for default/web-tp472hj48j-pbjrs on attempt 1. Nodes: 3 feasible, 1 filtered out.
          60.1  Pod web-tp472hj48j-pbjrs created.
      What is it waiting for?
        Image ngnix:1.27 for container web could not be pulled. The kubelet tried 2 times, most recently at 12:01:11, and is backing off until 12:01:31. Error: rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/ngnix:1.27": failed to resolve reference "docker.io/library/ngnix:1.27": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed"
    `)
  })

  it("explains a crash loop @slow", () => {
    expect(
      explanationsOf(
        {
          web: deployment("web", {
            replicas: 1,
            container: { image: "busybox:1.36", command: ["sh", "-c", "sleep 2; exit 1"] },
          }),
        },
        `
      apply web
      run 60s
      why pods/default/{first web}
    `,
      ),
    ).toMatchInlineSnapshot(`
      "Why does it exist?
          60.1  Pod web-ggl9rk9tdp-xnmjc created.
          60.0  ReplicaSet controller: web-ggl9rk9tdp has 0 of 1 desired Pod, so the controller creates 1.
          60.0  Deployment controller: ReplicaSet web-ggl9rk9tdp scaled from 0 to 1 replica.
          60.0  The Deployment controller found no ReplicaSet for the Pod template of web, so it created web-ggl9rk9tdp (revision 1, replicas: 1).
          60.0  Deployment web created.
          60.0  You ran kubectl apply -f -
      Why on this node?
          60.1  Scheduler: Pod web-ggl9rk9tdp-xnmjc assigned to node-1.
          60.1  The scheduler selected node-1 for default/web-ggl9rk9tdp-xnmjc on attempt 1. Nodes: 3 feasible, 1 filtered out.
          60.1  Pod web-ggl9rk9tdp-xnmjc created.
      Why is it in this state?
         102.9  kubelet: Pod web-ggl9rk9tdp-xnmjc is no longer ready.
         102.8  The kubelet on node-1 is backing off for 40 s before restarting container web in web-ggl9rk9tdp-xnmjc, which exited with code 1.
          79.8  The kubelet on node-1 observed that container web in web-ggl9rk9tdp-xnmjc exited with code 1.
          65.8  The kubelet on node-1 is backing off for 10 s before restarting container web in web-ggl9rk9tdp-xnmjc, which exited with code 1.
          62.8  The kubelet on node-1 observed that container web in web-ggl9rk9tdp-xnmjc exited with code 1.
          60.8  kubelet: Pod web-ggl9rk9tdp-xnmjc is ready.
          60.8  The kubelet on node-1 started container web in web-ggl9rk9tdp-xnmjc.
          60.1  Scheduler: Pod web-ggl9rk9tdp-xnmjc assigned to node-1.
          60.1  The scheduler selected node-1 for default/web-ggl9rk9tdp-xnmjc on attempt 1. Nodes: 3 feasible, 1 filtered out.
          60.1  Pod web-ggl9rk9tdp-xnmjc created.
      What is it waiting for?
        Container web in web-ggl9rk9tdp-xnmjc exited with code 1 (Error). Restart count: 3."
    `)
  })

  it("explains a stuck rollout @slow", () => {
    expect(
      explanationsOf(
        { web: deployment("web", { spec: { progressDeadlineSeconds: 30 } }) },
        `
      apply web
      run 30s
      kubectl set image deployment/web web=ngnix:1.28
      run 60s
      why deployments/default/web Progressing
    `,
      ),
    ).toMatchInlineSnapshot(`
      "Cause
        The registry refuses to serve ngnix:1.28. Its name is wrong, or the Pod lacks a valid image pull secret.
      What caused this condition?
         121.0  The Progressing condition of web is False: ProgressDeadlineExceeded. ReplicaSet "web-rpz8bldv8r" has timed out progressing.
         121.0  The Deployment controller has seen no progress on web since 12:01:30, exceeding its 30 s deadline: 3/3 ready.
          90.0  The Deployment controller updated the status of web: 3/3 ready, 1 up to date.
          90.0  Pod web-rpz8bldv8r-2qq87 created.
          90.0  ReplicaSet controller: web-rpz8bldv8r has 0 of 1 desired Pod, so the controller creates 1.
          90.0  Deployment controller: ReplicaSet web-rpz8bldv8r scaled from 0 to 1 replica.
          90.0  The Deployment controller found no ReplicaSet for the Pod template of web, so it created web-rpz8bldv8r (revision 2, replicas: 1).
          90.0  API server: Deployment web has a new Pod template, with ngnix:1.28.
          90.0  You ran kubectl set image deployment/web web=ngnix:1.28
      What is it waiting for?
        The rollout of web exceeded its progress deadline of 30 s (ProgressDeadlineExceeded). The controller keeps trying.
        The newest ReplicaSet, web-rpz8bldv8r, has 0 of 3 Pods ready.
          web-rpz8bldv8r-2qq87 is not ready.
            Image ngnix:1.28 for container web could not be pulled. The kubelet tried 3 times, most recently at 12:02:09, and is backing off until 12:02:49. Error: rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/ngnix:1.28": failed to resolve reference "docker.io/library/ngnix:1.28": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed
        Old Pods remaining: 3. With replicas 3, maxUnavailable 25% and maxSurge 25%, the rollout must wait for new Pods to become available."
    `)
  })

  it("explains an endpoint that is not ready @slow", () => {
    expect(
      explanationsOf(
        {
          service,
          web: deployment("web", {
            replicas: 1,
            container: {
              readinessProbe: { exec: { command: ["cat", "/tmp/ready"] }, periodSeconds: 5 },
              image: "busybox:1.36",
              command: ["sh", "-c", "touch /tmp/ready; sleep 20; rm /tmp/ready; sleep 1000"],
            },
          }),
        },
        `
      apply service
      apply web
      run 60s
      why endpointslices/default/{the endpointslices web}
      why pods/default/{first web} Ready
    `,
      ),
    ).toMatchInlineSnapshot(`
      "Why does it exist?
          60.1  EndpointSlice web-k6pw8 created.
          60.0  The EndpointSlice controller reconciled Service web because its EndpointSlices were out of date: 0/0 endpoints ready.
          60.0  Service web created.
          60.0  You ran kubectl apply -f -
      Why is it in this state?
          90.8  EndpointSlice controller: Service web has no ready endpoints.
          90.8  The EndpointSlice controller reconciled Service web because web-mbgnfbkrjb-8jjxn is not ready: 0/1 endpoints ready.
          90.8  kubelet: Pod web-mbgnfbkrjb-8jjxn is no longer ready.
          90.8  The readiness probe for web in web-mbgnfbkrjb-8jjxn reached its failure threshold (3/3), so the container is not ready. cat: can't open '/tmp/ready': No such file or directory
          85.8  The kubelet on node-1 started container web in web-mbgnfbkrjb-8jjxn.
          60.1  Scheduler: Pod web-mbgnfbkrjb-8jjxn assigned to node-1.
          60.1  The scheduler selected node-1 for default/web-mbgnfbkrjb-8jjxn on attempt 1. Nodes: 3 feasible, 1 filtered out.
          60.1  Pod web-mbgnfbkrjb-8jjxn created.
          60.1  ReplicaSet controller: web-mbgnfbkrjb has 0 of 1 desired Pod, so the controller creates 1.
          60.1  Deployment controller: ReplicaSet web-mbgnfbkrjb scaled from 0 to 1 replica.
          60.1  The Deployment controller found no ReplicaSet for the Pod template of web, so it created web-mbgnfbkrjb (revision 1, replicas: 1).
          60.1  Deployment web created.
          60.0  You ran kubectl apply -f -

      What caused this condition?
          90.8  The Ready condition of web-mbgnfbkrjb-8jjxn is False: ContainersNotReady. containers with unready status: [web]
          90.8  The readiness probe for web in web-mbgnfbkrjb-8jjxn reached its failure threshold (3/3), so the container is not ready. cat: can't open '/tmp/ready': No such file or directory
          85.8  The kubelet on node-1 started container web in web-mbgnfbkrjb-8jjxn.
          60.1  Scheduler: Pod web-mbgnfbkrjb-8jjxn assigned to node-1.
          60.1  The scheduler selected node-1 for default/web-mbgnfbkrjb-8jjxn on attempt 1. Nodes: 3 feasible, 1 filtered out.
          60.1  Pod web-mbgnfbkrjb-8jjxn created.
          60.1  ReplicaSet controller: web-mbgnfbkrjb has 0 of 1 desired Pod, so the controller creates 1.
          60.1  Deployment controller: ReplicaSet web-mbgnfbkrjb scaled from 0 to 1 replica.
          60.1  The Deployment controller found no ReplicaSet for the Pod template of web, so it created web-mbgnfbkrjb (revision 1, replicas: 1).
          60.1  Deployment web created.
          60.0  You ran kubectl apply -f -
      What is it waiting for?
        Container web is running, but its readiness probe has failed 9 times: Readiness probe failed: cat: can't open '/tmp/ready': No such file or directory"
    `)
  })

  it("explains a namespace stuck in Terminating @slow", () => {
    const held = {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "held", namespace: "shop", finalizers: ["example.com/hold"] },
    }
    expect(
      explanationsOf(
        { held, shop: { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } } },
        `
      apply shop
      run 2s
      apply held
      run 5s
      kubectl delete namespace shop --wait=false
      run 30s
      why namespaces/shop
      why namespaces/shop NamespaceFinalizersRemaining
    `,
      ),
    ).toMatchInlineSnapshot(`
      "Cause
        Deletion of held is blocked until the finalizer example.com/hold is removed, normally by the controller that added it.
      Why does it exist?
          60.0  Namespace shop created.
          60.0  You ran kubectl apply -f -
      Why is it being deleted?
          67.0  Namespace shop is terminating. All objects in it will be deleted.
          67.0  You ran kubectl delete namespace shop --wait=false
      What is it waiting for?
        1 object is still in shop.
          ConfigMap held still exists.
            Deletion of held is blocked until the finalizer example.com/hold is removed, normally by the controller that added it.

      Cause
        Deletion of held is blocked until the finalizer example.com/hold is removed, normally by the controller that added it.
      What caused this condition?
          72.0  The NamespaceFinalizersRemaining condition of shop is True: SomeFinalizersRemain. Some content in the namespace has finalizers remaining: example.com/hold in 1 resource instances
          72.0  The namespace controller recorded the resources remaining in shop: configmaps (1), blocked by example.com/hold (1).
          67.0  Namespace shop is terminating. All objects in it will be deleted.
          67.0  You ran kubectl delete namespace shop --wait=false
      What is it waiting for?
        1 object is still in shop.
          ConfigMap held still exists.
            Deletion of held is blocked until the finalizer example.com/hold is removed, normally by the controller that added it."
    `)
  })

  it("explains the controller manager regaining leadership after a restart @slow", () => {
    expect(
      explanationsOf(
        {},
        `
      kill kube-controller-manager on control-plane
      run 60s
      why leases/kube-system/kube-controller-manager
    `,
      ),
    ).toMatchInlineSnapshot(`
      "Why does it exist?
           4.5  Leader election: kube-controller-manager on control-plane is now the leader.
           0.0  This is part of the normal operation of the machine control-plane.
      Why is it in this state?
          76.1  Leader election: kube-controller-manager on control-plane is now the leader.
          76.1  The kube-controller-manager acquired the leader Lease after control-plane_e54bd1be failed to renew it for 15 s.
          60.0  You killed kube-controller-manager on control-plane."
    `)
  })
})
