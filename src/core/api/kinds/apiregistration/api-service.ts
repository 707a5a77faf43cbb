import type { IAPIService } from "kubernetes-models/apiregistration.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { ageColumn, nameColumn } from "../columns.ts"

export const apiService = defineKind<Served<IAPIService>>({
  kind: "APIService",
  group: "apiregistration.k8s.io",
  version: "v1",
  plural: "apiservices",
  categories: ["api-extensions"],
  namespaced: false,
  subresources: ["status"],
  columns: [
    nameColumn,
    {
      name: "Service",
      description: "The reference to the service that hosts this API endpoint.",
      of: ({ spec }) => (spec?.service ? `${spec.service.namespace ?? ""}/${spec.service.name ?? ""}` : "Local"),
    },
    { name: "Available", description: "Whether this service is available.", of: availabilityOf },
    ageColumn,
  ],
})

function availabilityOf({ status }: Served<IAPIService>): string {
  const condition = status?.conditions?.find(({ type }) => type === "Available")
  if (!condition) return "Unknown"
  return condition.status !== "True" && condition.reason
    ? `${condition.status} (${condition.reason})`
    : condition.status
}
