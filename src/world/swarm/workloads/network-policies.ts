import type { JsonObject } from "../../../core/base/json.ts"
import { apply, command } from "../plan-step.ts"
import { serverPod, serviceFor, shellContainer, workloadObject } from "./pod-template.ts"
import type { Workload } from "./workload.ts"

const server = "guarded"
const clients = ["allowed-client", "denied-client"] as const
const [allowed, denied] = clients

const policyAllowing = (client: string): JsonObject => ({
  apiVersion: "networking.k8s.io/v1",
  kind: "NetworkPolicy",
  metadata: { name: server },
  spec: {
    podSelector: { matchLabels: { app: server } },
    ingress: [{ from: [{ podSelector: { matchLabels: { app: client } } }] }],
  },
})

const clientPod = { terminationGracePeriodSeconds: 2, containers: [shellContainer("main", "sleep 86400")] }
const request = `wget -q -T 3 -O /dev/null http://${server}`

/** A policy has no status, so requests show whether it has converged. They also need DNS, kube-proxy and the routes. */
export const networkPolicies: Workload = {
  name: "NetworkPolicies",
  apps: [server, ...clients],
  objects: (random) => [
    workloadObject("Deployment", server, serverPod(random), { replicas: 2 }),
    serviceFor(server),
    ...clients.map((client) => workloadObject("Deployment", client, clientPod)),
    policyAllowing(allowed),
  ],
  change: (random) =>
    random.oneIn(3) ? command(`kubectl delete networkpolicy ${server}`) : apply(policyAllowing(random.pick(clients))),
  probes: [
    {
      command: command(`kubectl exec deployment/${allowed} -- ${request}`),
      problem: "a request that the NetworkPolicy allows fails",
    },
    {
      command: command(`kubectl exec deployment/${denied} -- ${request} 2>&1 | grep -q 'download timed out'`),
      problem: "a request that the NetworkPolicy denies does not time out",
    },
  ],
}
