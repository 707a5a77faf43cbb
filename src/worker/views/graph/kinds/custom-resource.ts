import type { GraphKind } from "../contract.ts"

/** Any namespaced custom resource that has no drawing of its own. It stands beside the objects that it owns. */
export const customResource: GraphKind = {
  kind: "",
  plural: "",
  role: "attachment",
  describe: ({ metadata }) => (metadata.namespace ? { status: { say: "customResource" } } : undefined),
}
