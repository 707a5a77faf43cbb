import { expect, test } from "vitest"
import { minutes, seconds } from "../../../core/base/time.ts"
import { boot } from "../../cluster/headless-cluster.ts"
import { defaultTopology } from "../../cluster/topology.ts"
import { withFaults } from "../../../dev/testing/running-faults.ts"

const lab = boot(defaultTopology)
lab.run(seconds(20))

const manifests = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers: [{name: web, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
`

test.each([
  ["CSIControllerDown", "Pending"],
  ["CSINodePluginDown", "Bound"],
])("during %s a new claim is %s, and its Pod starts only afterwards @medium", (kind, phase) => {
  const cluster = withFaults(lab, { kind, duration: "50s" })
  const phases = () => cluster.command("kubectl get pvc/data pod/app -o jsonpath='{.items[*].status.phase}'").output
  cluster.enter("kubectl apply -f -", manifests)
  cluster.run(seconds(45))
  expect(phases().trim()).toBe(`${phase} Pending`)
  cluster.run(minutes(3))
  expect(phases().trim()).toBe("Bound Running")
})
