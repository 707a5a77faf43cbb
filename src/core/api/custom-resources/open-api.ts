import type { JsonObject } from "../../base/json.ts"
import type { Kind } from "../kind.ts"
import { nameOfKind } from "../openapi/names.ts"
import type { Schema } from "../openapi/texts.ts"

const common = ["apiVersion", "kind", "metadata"]

/** The OpenAPI schemas of custom resources and their lists: the CRD's schema plus the fields common to all objects. */
export function schemasOfCustom(
  kinds: readonly Kind[],
  built: Readonly<Record<string, Schema>>,
): Readonly<Record<string, Schema>> {
  const commonOf = (name: string): JsonObject =>
    Object.fromEntries(Object.entries(built[name]?.["properties"] ?? {}).filter(([field]) => common.includes(field)))
  return Object.fromEntries(
    kinds.flatMap((kind) => {
      if (!kind.defined) return []
      const name = nameOfKind(kind)
      const items = {
        description: `List of ${kind.plural}.`,
        type: "array",
        items: { $ref: `#/components/schemas/${name}` },
      }
      const list = {
        description: `${kind.listKind} is a list of ${kind.kind}`,
        type: "object",
        required: ["items"],
        properties: { ...commonOf("io.k8s.api.core.v1.ConfigMapList"), items },
      }
      return [
        [name, kind.defined.openApi(commonOf("io.k8s.api.core.v1.ConfigMap"))],
        [`${name}List`, list],
      ] as const
    }),
  )
}
