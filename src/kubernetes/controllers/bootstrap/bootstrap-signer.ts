import {
  isTokenSecret,
  isUsableFor,
  readTokenSecret,
  signatureKeyPrefix,
  signWithToken,
  tokenNamespace,
} from "../../../core/api/bootstrap-token.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { objectPath } from "../../../core/api/path.ts"
import { equalJson } from "../../../core/base/json.ts"
import { readOf, settled, sources, type Controller } from "../runtime/contract.ts"

interface ConfigMap extends ApiObject {
  readonly data?: Readonly<Record<string, string>>
}

const clusterInfoKey = "kube-public/cluster-info"

/**
 * Signs the kubeconfig in `cluster-info` with every bootstrap token, so that a new node can trust what it reads there.
 * https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/#configmap-signing
 */
export const bootstrapSigner: Controller = {
  name: "bootstrap-signer",
  account: "bootstrap-signer",
  qps: 20,
  burst: 30,
  workers: 1,
  watches: ["configMaps", "secrets"],
  wakes({ source, key, object, before }) {
    const matters = source === "configMaps" ? key === clusterInfoKey : isTokenSecret(object ?? before)
    return matters ? [clusterInfoKey] : []
  },
  reconcile(key, view) {
    const clusterInfo = view.get<ConfigMap>("configMaps", key)
    const kubeconfig = clusterInfo?.data?.["kubeconfig"]
    if (!clusterInfo?.data || kubeconfig === undefined) return settled
    const tokens = view
      .inNamespace("secrets", tokenNamespace)
      .flatMap((secret) => readTokenSecret(secret) ?? [])
      .filter((token) => isUsableFor(token, "signing", view.instant))
    const data = Object.fromEntries([
      ...tokens.map((token) => [signatureKeyPrefix + token.id, signWithToken(kubeconfig, token)] as const),
      ...Object.entries(clusterInfo.data).filter(([name]) => !name.startsWith(signatureKeyPrefix)),
    ])
    if (equalJson(data, clusterInfo.data)) return settled
    return {
      type: "write",
      writes: [
        {
          method: "PUT",
          path: objectPath(sources.configMaps, "kube-public", "cluster-info"),
          body: { ...clusterInfo, data },
          sees: { source: "configMaps", key },
        },
      ],
      because: { say: "bootstrap-signer/sign", about: { tokens: tokens.length }, read: [readOf(clusterInfo)] },
    }
  },
}
