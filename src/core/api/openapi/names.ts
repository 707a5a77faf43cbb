import type { Kind } from "../kind.ts"

/**
 * The upstream package of each group for which it is not `io.k8s.api.` followed by the first part of the group's name.
 */
const packages: Readonly<Record<string, string>> = {
  "": "io.k8s.api.core",
  meta: "io.k8s.apimachinery.pkg.apis.meta",
  runtime: "io.k8s.apimachinery.pkg.runtime",
  "util/intstr": "io.k8s.apimachinery.pkg.util.intstr",
  "api/resource": "io.k8s.apimachinery.pkg.api.resource",
  "apiextensions.k8s.io": "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions",
  "apiregistration.k8s.io": "io.k8s.kube-aggregator.pkg.apis.apiregistration",
}

/** The OpenAPI name of a definition: "apps/v1/DeploymentSpec" → "io.k8s.api.apps.v1.DeploymentSpec". */
export function schemaName(id: string): string {
  const parts = id.split("/")
  const name = parts.pop() ?? ""
  const version = /^v\d/.test(parts.at(-1) ?? "") ? `.${parts.pop()}` : ""
  const group = parts.join("/")
  return `${packages[group] ?? `io.k8s.api.${group.replace(/\..*$/, "")}`}${version}.${name}`
}

/** The name of a kind's schema. For a custom resource it starts with the reversed group: "com.example.v1.Widget". */
export const nameOfKind = ({ schema, defined, group, version, kind }: Kind): string =>
  defined ? `${group.split(".").toReversed().join(".")}.${version}.${kind}` : schemaName(schema)
