import { object, oldCommit, type CauseTable } from "./facts.ts"

export const resources: CauseTable = {
  "The autoscaler has reached its maximum": ({ name, namespace }) => ({
    culprits: [oldCommit(`Fit ${name} to last quarter's usage`), object("horizontalpodautoscalers", namespace, name)],
    change: "Traffic grew beyond what the autoscaler's maximum allows",
    prevention:
      "Set `maxReplicas` from the expected peak with a margin, because replicas that are not running cost " +
      "nothing. Alert when an autoscaler stays at its maximum.",
  }),
  "The autoscaler cannot work, because a sidecar requests no CPU": ({ name, commit }) => ({
    culprits: commit("Send the traces of "),
    change: `A commit added a sidecar without a CPU request to ${name}`,
    prevention:
      "Require a CPU request on every container, or scale on the main container with a `ContainerResource` " +
      "metric. Alert when an autoscaler's condition `ScalingActive` is false.",
  }),
  "A CPU limit in the Pod template throttles the application": ({ name, release }) => ({
    culprits: release,
    change: `A release gave ${name} a low CPU limit`,
    prevention:
      "Set the CPU request from average use, and the limit, if any, well above the bursts. Alert on throttling, " +
      "which `container_cpu_cfs_throttled_periods_total` counts.",
  }),
  "A new producer adds more work than the healthy workers can do": ({ workload, commit }) => ({
    culprits: [...commit("Start "), workload],
    change: "A commit started a producer that adds more work than the workers can do",
    prevention:
      "Estimate a new producer's load before it starts: jobs a second times seconds a job gives the workers " +
      "that it needs. Scale workers on the queue's length, with an external metric.",
  }),
  "The liveness probe kills the application before it has started": ({ name, release }) => ({
    stage: "ready",
    culprits: [oldCommit(`Notice sooner when ${name} hangs`), ...release],
    change: `A release made ${name} start more slowly than its liveness probe allows`,
    prevention:
      "Give every container with a liveness probe a startup probe too. Its `failureThreshold` times " +
      "`periodSeconds` must cover the slowest start.",
  }),
  "The memory limit is below what the application needs": ({ name, release }) => ({
    stage: "start",
    culprits: release,
    change: `A release lowered the memory limit of ${name} to 6Mi`,
    prevention:
      "Set a memory limit from the container's peak working set under load, plus a margin. A profiler's heap " +
      "size leaves out the runtime, stacks and buffers.",
  }),
  "A batch Job without a CPU limit starves the Pods beside it": ({ nameIn }) => ({
    culprits: [
      object("jobs/default", nameIn(/create job (\S+)/)),
      object("cronjobs/default", nameIn(/--from=cronjob\/(\S+)/)),
    ],
    change: "The data team ran a nightly batch Job during the day",
    prevention:
      "Give servers CPU requests that match their need, because busy cores are shared in proportion to " +
      "requests. Give batch Jobs a CPU limit, or nodes of their own.",
  }),
  "A connection pool is too small for today's load": ({ name, workload }) => ({
    culprits: [oldCommit(`Reuse the connections of ${name}`), workload],
    change: `Traffic grew beyond what the connection pools of ${name} can carry`,
    prevention:
      "Size a pool from the peak: calls a second times seconds a call, plus a margin. Graph how long requests " +
      "wait for a connection, because CPU use does not show it.",
  }),
  "A release does not return connections to its pool": ({ name, release }) => ({
    culprits: release,
    change: `A release of ${name} began to leak connections`,
    prevention:
      "Before a release, send every path more requests than the pool has connections. Alert when the number of " +
      "connections in use keeps rising while traffic is level.",
  }),
  "A release leaks memory with each request": ({ name, release }) => ({
    culprits: release,
    change: `A release of ${name} began to leak memory`,
    prevention:
      "Run each release under steady load for a while, in staging or as a canary, and check that its memory use " +
      "levels off.",
  }),
  "Retries keep a backend overloaded after a short peak": ({ workload, workloadNamed, nameIn }) => ({
    culprits: [
      oldCommit(`Make calls to ${nameIn(/queues of `([^`]+)`/)} more reliable`),
      workload,
      workloadNamed(nameIn(/queues of `([^`]+)`/)),
    ],
    change: "A short peak of traffic set off a storm of retries",
    prevention:
      "Limit retries to a small share of all calls, and space them with exponential backoff and jitter. Keep " +
      "the backend's queue so short that it rejects requests whose callers would time out.",
  }),
  "More replicas open more connections than the backend accepts": ({ name, workloadNamed, commit, nameIn }) => ({
    culprits: [
      ...commit(`Prepare ${name} for `),
      oldCommit(`Reuse the connections of ${name}`),
      workloadNamed(nameIn(/Pods of `([^`]+)` accept/)),
    ],
    change: `A commit scaled ${name} to more replicas than its backend has connections for`,
    prevention:
      "Before you scale, check that replicas times pool size fits the backend's limit, including a rollout's " +
      "extra Pods. A shared connection pooler makes the total independent of the replicas.",
  }),
}
