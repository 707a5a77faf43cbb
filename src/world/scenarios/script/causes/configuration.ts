import { object, type CauseTable } from "./facts.ts"

export const configuration: CauseTable = {
  "A cache was turned off, and the backend cannot take the full load": ({ name, commit }) => ({
    culprits: commit("Show customers their changes sooner"),
    change: `A commit turned off the cache of ${name}`,
    prevention:
      "Lower a cache's TTL in steps, and watch the backend's load after each. Load-test the backend with an " +
      "empty cache, so that you know how much it depends on it.",
  }),
  "A debugging flag that was set by hand keeps every request in memory": ({ name, namespace }) => ({
    culprits: [object("configmaps", namespace, `${name}-features`)],
    change: "A developer turned on a debugging flag with kubectl",
    prevention:
      "Change flags through Git, and turn on Argo CD's `selfHeal` or alert on `OutOfSync`. Give debugging " +
      "features a size limit and an expiry time.",
  }),
  "A feature flag makes one path so slow that it occupies all workers": ({ commit }) => ({
    culprits: commit("Start this week's experiments"),
    change: "A commit turned on a feature flag that makes searches slow",
    prevention:
      "Turn on one flag at a time, for a small share of requests first. Limit how many workers one path can " +
      "occupy, so that a slow path cannot block the others.",
  }),
  "A Secret lacks the key that the Pod asks for": ({ namespace, release, nameIn }) => ({
    stage: "configure",
    culprits: [...release, object("secrets", namespace, nameIn(/of the Secret `([^`]+)`/))],
    change: "A release began to read a key that its Secret does not have",
    prevention:
      "Rename a key in three steps: add the new key to the Secret, release the workload, and then remove the " +
      "old key. Let the pipeline wait for `kubectl rollout status`, so that a stuck release fails it.",
  }),
  "A volume hides files that come with the image": ({ release }) => ({
    stage: "start",
    culprits: release,
    change: "A release mounted a ConfigMap over the directory /etc/app",
    prevention:
      "Mount configuration in a directory that the image leaves empty. `subPath` adds a single file, but that " +
      "file is not updated when the ConfigMap changes.",
  }),
  "A password in a Secret ends with a newline": ({ namespace, nameIn }) => ({
    culprits: [object("secrets", namespace, nameIn(/patch secret (\S+)/))],
    change: "The security team rewrote a Secret with a newline after the password",
    prevention:
      "Write Secrets with `stringData` or `--from-literal`, and never encode them by hand. Let new Pods become " +
      "ready only after their first login to the database, so that a bad password stops the rollout.",
  }),
  "The replica was promoted by hand, and no longer follows the primary": ({ name, workload }) => ({
    culprits: [workload],
    change: `A failover rehearsal promoted ${name} and did not undo it`,
    prevention:
      "End each rehearsal by checking that the roles are restored. Alert on the role and the replication link " +
      "that `INFO replication` reports, because Kubernetes sees neither.",
  }),
  "A Secret was changed, but the running Pods still have its old value": ({ name, namespace, workload, nameIn }) => ({
    culprits: [object("secrets", namespace, nameIn(/patch secret (\S+)/)), workload],
    change: `The security team changed the database password without restarting ${name}`,
    prevention:
      "Rotate with two valid credentials: add the new one, restart the clients, and then revoke the old one. A " +
      "Secret that is mounted as a volume is updated in running Pods, but the application must read it again.",
  }),
  "A timeout is shorter than the slowest normal calls": ({ name, commit }) => ({
    culprits: commit(`Let ${name} fail fast`),
    change: `A commit shortened the timeout of ${name}`,
    prevention:
      "Choose a timeout from the 99th or a higher percentile of the slowest path, and add a margin. Try it on " +
      "one replica first, and compare the error rates for each path.",
  }),
  "The writer moved to a new key, and the readers still use the old one": ({ name, release }) => ({
    culprits: release,
    change: `A release made ${name} write to a new key`,
    prevention:
      "Move data in three steps: write to both keys, move the readers, and then stop writing the old key. Give " +
      "cached data an expiry, so that a forgotten reader fails visibly.",
  }),
  "A ConfigMap has a wrong address, which only new Pods have read": ({ name, commit }) => ({
    culprits: commit("Use full addresses in the settings of "),
    change: `A commit put a wrong port into the ConfigMap of ${name}`,
    prevention:
      "Make each change of configuration start a rollout, with a hash in the ConfigMap's name or in an " +
      "annotation of the Pod template. A mistake then shows at once, beside the commit that made it.",
  }),
}
