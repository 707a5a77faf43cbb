// `node heap-growth.ts WORKLOAD [monitored]` prints by how many MB the heap grows while the shop runs.
import { bytesInUse } from "./clusters.ts"
import { shopCluster } from "./shop-cluster.ts"

/** A request to the shop every second, so that the counters of its Pods change between scrapes. */
const startUsers =
  "kubectl run users --image=busybox:1.37 -- sh -c 'while true; do wget -qO /dev/null shop-web; sleep 1; done'"

/** How much the heap grows in an hour, in MB, if a checkpoint of every minute is kept. */
function hourOfHistory(isMonitored: boolean): number {
  const cluster = shopCluster(isMonitored)
  cluster.line(startUsers)
  const before = bytesInUse()
  const checkpoints = Array.from({ length: 60 }, () => {
    cluster.run(60)
    return cluster.world.checkpoint()
  })
  const grown = bytesInUse() - before
  // This use keeps them from being collected before the measurement.
  checkpoints.length = 0
  return grown / 1e6
}

/** How much the heap grows from hour 8 to hour 12, in MB. By then, retention deletes as much as the rollouts add. */
function lateGrowth(isMonitored: boolean): number {
  const cluster = shopCluster(isMonitored)
  const bytesAfter = (hours: number): number => {
    for (let hour = 0; hour < hours; hour++) {
      cluster.line("kubectl rollout restart deployment shop-web")
      cluster.run(3_600)
    }
    return bytesInUse()
  }
  const before = bytesAfter(8)
  return (bytesAfter(4) - before) / 1e6
}

const workloads = { hourOfHistory, lateGrowth }
export type Workload = keyof typeof workloads

const [workload, variant] = process.argv.slice(2)
console.log(JSON.stringify(workloads[workload as Workload](variant === "monitored")))
