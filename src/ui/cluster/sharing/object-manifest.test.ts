import { expect, it } from "vitest"
import { parseAllDocuments } from "yaml"
import type { JsonObject } from "../../../core/base/json.ts"
import { manifestOfObjects } from "./object-manifest.ts"

const objectsIn = (manifest: string): readonly JsonObject[] =>
  parseAllDocuments(manifest).map((document) => document.toJS() as JsonObject)

it("drops what the cluster assigned, keeps what the user wrote, and puts namespaces first", () => {
  const metadata = {
    name: "a",
    uid: "1",
    resourceVersion: "2",
    annotations: { "pv.kubernetes.io/bind-completed": "yes" },
  }
  const zone = { "topology.kubernetes.io/zone": "zone-a" }
  const copies = objectsIn(
    manifestOfObjects([
      {
        apiVersion: "v1",
        kind: "Service",
        metadata,
        spec: { clusterIP: "10.96.0.7", clusterIPs: ["10.96.0.7"] },
        status: {},
      },
      { apiVersion: "v1", kind: "Service", metadata, spec: { clusterIP: "None" } },
      { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata, spec: { volumeName: "pvc-1" } },
      {
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name: "a", labels: zone },
        spec: { nodeName: "node-1", nodeSelector: zone },
      },
      { apiVersion: "example.com/v1", kind: "Widget", metadata, spec: { uid: 7 } },
      { apiVersion: "v1", kind: "Namespace", metadata },
    ]),
  )
  expect(copies.map(({ kind, metadata: own, spec, status }) => [kind, own, spec, status])).toEqual(
    [
      ["Namespace", undefined],
      ["Service", {}],
      ["Service", { clusterIP: "None" }],
      ["PersistentVolumeClaim", {}],
      ["Pod", { nodeSelector: zone }],
      ["Widget", { uid: 7 }],
    ].map(([kind, spec]) => [kind, { name: "a" }, spec, undefined]),
  )
})
