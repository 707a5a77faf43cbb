import { object, oldCommit, type CauseTable } from "./facts.ts"

export const lifecycle: CauseTable = {
  "A disruption budget's minimum requires every replica": ({ name, namespace, node }) => ({
    culprits: [
      oldCommit(`Keep enough of ${name} running during maintenance`),
      object("poddisruptionbudgets", namespace, name),
    ],
    change: `A drain of ${node} met a disruption budget that allows no eviction`,
    prevention:
      "Prefer `maxUnavailable: 1` to a `minAvailable` that is close to the number of replicas. Alert when a " +
      "budget's `disruptionsAllowed` stays at 0.",
  }),
  "Broken Pods of another workload use up a disruption budget": ({ name, commit }) => ({
    culprits: commit("Try the nightly build of "),
    change: `A commit added a canary that cannot start and counts towards the budget of ${name}`,
    prevention:
      "Give each workload labels that no other workload's budget selects. Alert when a budget's " +
      "`disruptionsAllowed` stays at 0.",
  }),
  "A Job that never ends keeps the CronJob from starting another": ({ commit }) => ({
    culprits: commit("Take load off the primary Redis"),
    change: "A commit made the CronJob wait for a host that does not exist",
    prevention:
      "Set `activeDeadlineSeconds` in the Job template of every CronJob that has `concurrencyPolicy: Forbid`, " +
      "and limit the retries in its script.",
  }),
  "The Job's deadline ends it before it can finish": ({ commit }) => ({
    culprits: commit("Keep a stuck run from blocking"),
    change: "A commit gave the CronJob's runs a deadline of 5 seconds",
    prevention:
      "Set `activeDeadlineSeconds` well above the longest recent run, including the time to schedule the Pod " +
      "and pull its image. Try a changed CronJob at once with `kubectl create job --from`.",
  }),
  "No node has enough unreserved CPU for a rollout's extra Pod": ({ name, workload }) => ({
    culprits: [
      object("daemonsets/kube-system/node-sensor"),
      oldCommit(`Reserve capacity for the peaks of ${name}`),
      workload,
    ],
    change: "The security team added a DaemonSet that reserves a core on each node",
    prevention:
      "Keep enough unreserved capacity for the largest Pod's surge, and check that again before you add a " +
      "DaemonSet. Where there is none, let the rollout remove a Pod first with `maxUnavailable: 1`.",
  }),
  "Two disruption budgets select the same Pods": ({ namespace, node }) => ({
    culprits: [
      oldCommit("Add the reliability baseline for public services"),
      object("poddisruptionbudgets", namespace, "baseline"),
    ],
    change: `A drain of ${node} met Pods that two disruption budgets select`,
    prevention:
      "Give each Pod at most one budget, and keep it beside the workload's manifest. After you add one, try an " +
      "eviction with `kubectl drain --dry-run=server`.",
  }),
  "Jobs that always fail are retried for ever, and occupy every worker": ({ workload }) => ({
    culprits: [oldCommit("Retry failed jobs"), workload],
    change: "A customer sent jobs that always fail, and the workers began to retry them for ever",
    prevention:
      "Retry a job only a few times, with a growing delay. Then move it to a dead-letter queue, and alert on " +
      "that queue's length.",
  }),
  "A release has a bug in one path": ({ name, release }) => ({
    culprits: release,
    change: `A release of ${name} began to fail one path`,
    prevention:
      "Test every path before a release. Send a small share of requests to a canary first, and roll back if its " +
      "error rate on any path is higher than the old version's.",
  }),
  "A killed process left a lock that does not expire for a day": ({ name, workload }) => ({
    culprits: [oldCommit("Prevent overlapping imports"), workload],
    change: `A chaos experiment killed ${name} while it held a lock that lasts a day`,
    prevention:
      "Give a lock a short lifetime, and let its holder renew it while it works, as leader election does with a " +
      "Lease.",
  }),
  "A StatefulSet updates only the Pods at or above its partition": ({ name, workload }) => ({
    culprits: [oldCommit(`Be careful with the new journal format of ${name}`), workload],
    change: `A release of ${name} stopped at a partition that an old commit had left`,
    prevention:
      "Make resetting `partition` to 0 the last step of each canary release. `kubectl rollout status` succeeds " +
      "once the Pods at or above the partition are updated, so also compare `updatedReplicas` with `replicas`.",
  }),
  "The CronJob is suspended": ({ namespace, nameIn }) => ({
    culprits: [object("cronjobs", namespace, nameIn(/patch cronjob (\S+)/))],
    change: "The data team suspended a CronJob with kubectl",
    prevention:
      "Write `suspend: false` in the manifest, so that Argo CD reports a suspension as a difference. Alert on a " +
      "CronJob that stays suspended.",
  }),
}
