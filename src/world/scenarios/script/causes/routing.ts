import { object, oldCommit, type CauseTable } from "./facts.ts"

export const routing: CauseTable = {
  "A canary behind the same Service runs a broken version": ({ name, commit }) => ({
    culprits: commit("Prepare the next release of "),
    change: `A commit gave the canary of ${name} a broken version`,
    prevention:
      "Graph a canary's error rate beside the stable version's, for each path, and roll it back automatically " +
      "if it is worse. Weights in an HTTPRoute can give it a smaller share than its number of Pods would.",
  }),
  "Long-lived connections keep the load on the old Pods": ({ name, workload }) => ({
    culprits: [oldCommit(`Reuse the connections of ${name}`), workload],
    change: `The backend was scaled for a sale, but ${name} kept its connections to the old Pods`,
    prevention:
      "Give long-lived connections a maximum age, or balance each request with a proxy or in the client. After " +
      "a scale-up, check that the new Pods get traffic.",
  }),
  "An Ingress names a class that no controller serves": ({ commit }) => ({
    culprits: commit("Bring the manifests in line with staging"),
    change: "A commit gave the Ingress a class that no controller serves",
    prevention:
      "Keep `ingressClassName` among the settings of each environment. The API server accepts a class that does " +
      "not exist, so request the public address after each deployment.",
  }),
  "A route refers to a Service in another namespace without permission": ({ name, namespace, commit }) => ({
    culprits: [
      ...commit("Keep all public routes in one folder"),
      object("httproutes.gateway.networking.k8s.io", namespace, name),
    ],
    change: "A commit moved the HTTPRoute to another namespace without a ReferenceGrant",
    prevention:
      "Create the ReferenceGrant and the new route first. Delete the old route only when the new one's " +
      "conditions `Accepted` and `ResolvedRefs` are true.",
  }),
  "A Service names a port that its Pods do not declare": ({ name, namespace, release }) => ({
    culprits: [...release, object("services", namespace, name)],
    change: `A release renamed the port that the Service ${name} refers to`,
    prevention:
      "Treat a port's name as an interface: search Services, probes and NetworkPolicies for it before you " +
      "rename it. Alert when a Service has no ready endpoints.",
  }),
  "The Gateway does not allow routes from the application's namespace": ({ namespace }) => ({
    culprits: [object("namespaces", namespace)],
    change: `The platform team removed the label gateway-access from the namespace ${namespace}`,
    prevention:
      "Keep Namespaces and their labels in Git, so that a change is reviewed. Alert when a route's condition " +
      "`Accepted` is false.",
  }),
  "A Service's selector matches no Pod": ({ name, commit }) => ({
    culprits: commit(`Prepare ${name} for `),
    change: `A commit added a label to the selector of the Service ${name} that no Pod has`,
    prevention:
      "Add a label to the Pod template first, and to the Service's selector only after that rollout. Try the " +
      "new selector with `kubectl get pods -l`.",
  }),
  "A Service also selects Pods that do not serve it": ({ name, commit }) => ({
    culprits: commit("Run the "),
    change: `A commit added Pods that the Service ${name} selects by mistake`,
    prevention:
      "Select Pods by a label that is unique to their role, such as `app.kubernetes.io/component`. With a named " +
      "`targetPort`, a Service sends nothing to Pods that lack that port.",
  }),
  "A Service forwards to a port number on which nothing listens": ({ name, commit }) => ({
    culprits: commit("Shorten the manifests of "),
    change: `A commit removed targetPort from the Service ${name}`,
    prevention:
      "Run `kubectl diff` on a change that should only remove defaults: it must show no difference. After each " +
      "deployment, send a request through the Service, which probes never do.",
  }),
  "A Service sends traffic only to Pods on the client's own node": ({ name, commit }) => ({
    culprits: commit("Prefer nearby replicas of "),
    change: `A commit set internalTrafficPolicy: Local on the Service ${name}`,
    prevention:
      "Use `internalTrafficPolicy: Local` only for a workload that runs on every node, such as a DaemonSet. For " +
      "others use `trafficDistribution`, which falls back to endpoints elsewhere.",
  }),
}
