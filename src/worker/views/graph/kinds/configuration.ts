import type { IConfigMap } from "kubernetes-models/v1"
import type { Served } from "../../../../core/api/meta.ts"
import type { GraphKind } from "../contract.ts"

/** Every namespace has this ConfigMap, so drawing it tells nothing. */
const rootCertificate = "kube-root-ca.crt"

export const configMap: GraphKind<Served<IConfigMap>> = {
  kind: "ConfigMap",
  plural: "configmaps",
  role: "attachment",
  describe({ metadata, data, binaryData }) {
    if (metadata.name === rootCertificate || metadata.namespace === "kube-public") return undefined
    return { status: { say: "keys", about: { count: Object.keys({ ...data, ...binaryData }).length } } }
  },
}

export const secret: typeof configMap = { ...configMap, kind: "Secret", plural: "secrets" }
