// @long
import { expect, test } from "vitest"
import { act, monitoredShop, valuesOf } from "../../dev/testing/monitoring.ts"

const writer = `
apiVersion: v1
kind: Pod
metadata: {name: writer}
spec:
  containers: [{name: writer, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
  volumes:
  - name: data
    ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}
`

test("a file counts towards the volume or the node's disk that it is on", () => {
  const cluster = monitoredShop()
  act(cluster, "kubectl apply -f -", 60, writer)
  const usedMebibytes = (): readonly number[] =>
    [
      'kubelet_volume_stats_used_bytes{namespace="default", persistentvolumeclaim="writer-data"}',
      'sum(container_fs_usage_bytes{node=~"node-.*"})',
    ].flatMap((query) => valuesOf(cluster, `${query} / 2^20`))
  const before = usedMebibytes()
  const write = "dd if=/dev/zero of=/data/a bs=1M count=300; dd if=/dev/zero of=/tmp/b bs=1M count=500"
  act(cluster, `kubectl exec writer -- sh -c '${write}'`, 31)
  expect(usedMebibytes().map((used, i) => Math.round(used - (before[i] ?? 0)))).toEqual([300, 500])
  expect(valuesOf(cluster, "(kubelet_volume_stats_used_bytes + kubelet_volume_stats_available_bytes) / 2^30")).toEqual([
    1,
  ])
})
