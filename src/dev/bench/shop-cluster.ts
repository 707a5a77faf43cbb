import { BenchCluster } from "./bench-cluster.ts"

/** The shop with 30 Pods, of which 28 are scraped. */
export function shopCluster(isMonitored: boolean): BenchCluster {
  const cluster = new BenchCluster(isMonitored ? { addons: ["monitoring"] } : {})
  cluster.line("kubectl apply -f shop.yaml && kubectl scale deployment shop-web shop-api --replicas=14")
  cluster.run(600)
  return cluster
}
