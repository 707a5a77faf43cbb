import type { IComponentStatus } from "kubernetes-models/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { nameColumn } from "../columns.ts"

export type ComponentStatus = Served<IComponentStatus>

const healthOf = ({ conditions }: ComponentStatus): NonNullable<ComponentStatus["conditions"]>[number] | undefined =>
  conditions?.find(({ type }) => type === "Healthy")

/** The health of a control plane component. It is never stored: the API server checks it for each request. */
export const componentStatus = defineKind<ComponentStatus>({
  kind: "ComponentStatus",
  version: "v1",
  plural: "componentstatuses",
  shortNames: ["cs"],
  namespaced: false,
  verbs: ["get", "list"],
  deprecated: "v1 ComponentStatus is deprecated in v1.19+",
  columns: [
    nameColumn,
    { name: "Status", of: (object) => (healthOf(object)?.status === "True" ? "Healthy" : "Unhealthy") },
    { name: "Message", of: (object) => healthOf(object)?.message ?? "" },
    { name: "Error", of: (object) => healthOf(object)?.error ?? "" },
  ],
})
