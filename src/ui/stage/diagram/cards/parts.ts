import type { GraphObject, Role } from "../../../../worker/protocol/diagram.ts"
import type { DiagramPart } from "../../../../world/scenarios/direction.ts"

const partsByRole: Readonly<Partial<Record<Role, DiagramPart>>> = {
  gateway: "routes",
  route: "routes",
  service: "services",
  revision: "replicasets",
  workload: "workloads",
  attachment: "config",
  volume: "storage",
  binding: "rbac",
  permissions: "rbac",
}

/** The part of the diagram that an object belongs to. Pods are in every part. */
export const partOf = ({ kind, role }: GraphObject): DiagramPart | undefined =>
  kind === "PersistentVolumeClaim" ? "storage" : kind === "ServiceAccount" ? "rbac" : partsByRole[role]
