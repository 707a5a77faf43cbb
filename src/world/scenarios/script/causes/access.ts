import { object, oldCommit, type CauseTable } from "./facts.ts"

export const access: CauseTable = {
  "A ValidatingAdmissionPolicy requires a label that the Pods lack": () => ({
    stage: "create",
    culprits: [
      object("validatingadmissionpolicies/required-labels"),
      object("validatingadmissionpolicybindings/required-labels"),
    ],
    change: "The platform team began to require a label on new Pods",
    prevention:
      "Bind a new policy with `validationActions: [Warn, Audit]` first, and change to `Deny` once nothing " +
      "violates it. Check the Pod templates of Deployments too, so that the error reaches whoever applies them.",
  }),
  "A RoleBinding names an account that the Pods no longer use": ({ name, namespace, release }) => ({
    culprits: [...release, object("rolebindings", namespace, "read-settings")],
    change: `A release moved ${name} to a ServiceAccount that no RoleBinding names`,
    prevention:
      "Change a ServiceAccount and its RoleBindings in one commit, and test it with `kubectl auth can-i --as`. " +
      "A readiness probe that fails until the worker has read its settings would have stopped the rollout.",
  }),
  "An admission webhook does not answer": () => ({
    culprits: [object("deployments/policy/image-check"), object("validatingwebhookconfigurations/image-check")],
    change: "The platform team scaled the webhook image-check to zero",
    prevention:
      "Treat a webhook with `failurePolicy: Fail` as part of the control plane: run several replicas, and alert " +
      "when it has no endpoints. A simple rule can be a ValidatingAdmissionPolicy, which needs no server.",
  }),
  "A LimitRange gives the Pods a tiny default CPU limit": ({ name, namespace, release }) => ({
    culprits: [
      ...release,
      oldCommit(`Set resources for everything in ${namespace}`),
      object("limitranges", namespace, "defaults"),
    ],
    change: `A release removed the CPU limit of ${name}, so the LimitRange's default applied`,
    prevention:
      "Before you remove a limit, run `kubectl describe limitrange` to see which default takes its place. Alert " +
      "on CPU throttling, which `container_cpu_cfs_throttled_periods_total` counts.",
  }),
  "The Pod does not meet the namespace's Pod Security level": ({ namespace }) => ({
    culprits: [object("namespaces", namespace)],
    change: `The security team began to enforce the Pod Security level restricted in ${namespace}`,
    prevention:
      "Set the labels `warn` and `audit` to the new level before `enforce`. Adding the `enforce` label with " +
      "`--dry-run=server` lists the running Pods that would be refused.",
  }),
  "The namespace's quota is used up": ({ namespace }) => ({
    stage: "create",
    culprits: [object("deployments", namespace, "load-test"), object("resourcequotas", namespace, "team")],
    change: "A developer started a load test whose Pods used up the quota",
    prevention:
      "Run load tests as Jobs in a namespace of their own, because finished Pods do not count towards the quota " +
      "`pods`. Alert when usage nears a quota, and leave room for rollouts and scale-ups.",
  }),
  "A Role does not cover the object that the Pods read": ({ name, commit }) => ({
    culprits: commit("Apply least privilege to "),
    change: `A commit narrowed the Role of ${name} to the wrong ConfigMap`,
    prevention:
      "Look up in the audit log what an account really reads before you narrow its Role. Then test each of " +
      "those requests with `kubectl auth can-i --as`.",
  }),
  "The Pods get no ServiceAccount token": ({ name, release }) => ({
    stage: "ready",
    culprits: release,
    change: `A release dropped automountServiceAccountToken from ${name}`,
    prevention:
      "Before you drop a field that looks like a default, compare the Pods that `kubectl create " +
      "--dry-run=server` returns with and without it. A readiness probe that fails until the worker has read " +
      "its settings would have stopped the rollout.",
  }),
  "The Pods' token is for another audience": ({ release }) => ({
    stage: "ready",
    culprits: release,
    change: "A release mounted a token for another audience over the default one",
    prevention:
      "Mount each additional token at a path of its own, and leave " +
      "`/var/run/secrets/kubernetes.io/serviceaccount` to the token for the API server.",
  }),
  "A mutating webhook adds a low CPU limit to new Pods": ({ release }) => ({
    culprits: [
      ...release,
      object("mutatingwebhookconfigurations/rightsizer"),
      object("deployments/cost-control/rightsizer"),
    ],
    change: "A release added a label by which a webhook selects Pods for a low CPU limit",
    prevention:
      "Let workloads opt in to a mutating webhook with a label that means nothing else, and have it annotate " +
      "the Pods that it changes. Alert on CPU throttling, because a diff against Git shows no changes to Pods.",
  }),
}
