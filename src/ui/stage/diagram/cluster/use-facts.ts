import { useMemo } from "react"
import { useAppearances } from "../cards/appearance.ts"
import { useNamedKeys } from "../named.ts"
import { useRequests } from "../requests.ts"
import { useGraph, useScene } from "../scene.ts"
import type { ClusterFacts } from "./facts.ts"

/** The facts of the Cluster view. A heartbeat alone does not change them. */
export function useClusterFacts(): ClusterFacts {
  const graph = useGraph()
  const hosts = useScene((scene) => scene.hosts)
  const nodes = useScene((scene) => scene.nodes)
  const etcd = useScene(({ diagram }) => diagram.etcd)
  const appearances = useAppearances(graph)
  const requests = useRequests(graph)
  const named = useNamedKeys()
  const nodeStates = useMemo(
    () =>
      JSON.stringify(
        [...nodes.values()].map((node) => [
          node.name,
          node.status,
          node.unschedulable,
          node.olderKubelet,
          node.taints,
          node.seen,
        ]),
      ),
    [nodes],
  )
  return useMemo(
    () => ({ hosts: [...hosts.values()], nodes, graph, appearances, etcd, requests, named }),
    // oxlint-disable-next-line react/exhaustive-deps -- nodeStates stands for what the layout reads of the nodes.
    [hosts, nodeStates, graph, appearances, etcd, requests, named],
  )
}
