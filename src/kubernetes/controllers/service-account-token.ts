import type { ApiObject } from "../../core/api/meta.ts"
import { objectPath } from "../../core/api/path.ts"
import { accountUser } from "../../core/api/rbac/policy.ts"
import {
  defaultSigningKey,
  encodeToken,
  secretClaim,
  secretIssuer,
} from "../../core/api/rules/service-account-token.ts"
import { base64 } from "../../core/base/base64.ts"
import { rootCertificate } from "./root-certificate.ts"
import { readOf, settled, sources, type Controller, type Plan, type Write } from "./runtime/contract.ts"

interface Secret extends ApiObject {
  readonly type?: string
  readonly data?: Readonly<Record<string, string>>
}

const nameAnnotation = "kubernetes.io/service-account.name"
const uidAnnotation = "kubernetes.io/service-account.uid"

const isToken = (secret: Secret | undefined): secret is Secret => secret?.type === "kubernetes.io/service-account-token"

/**
 * Fills Secrets of the type `kubernetes.io/service-account-token`, and deletes those whose ServiceAccount does not exist.
 * https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#token-controller
 */
export const serviceAccountToken: Controller = {
  name: "serviceaccount-token",
  account: "tokens-controller",
  // The other controllers' tokens depend on it, so it uses the controller manager's own credentials.
  user: { name: "system:kube-controller-manager", groups: ["system:authenticated"] },
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["secrets", "serviceAccounts"],
  wakes({ source, key, object, before }, view) {
    if (source === "secrets") return isToken(object) ? [key] : []
    if (object) return []
    const namespace = before?.metadata.namespace ?? ""
    return view
      .inNamespace<Secret>("secrets", namespace)
      .filter(isToken)
      .map(({ metadata }) => `${namespace}/${metadata.name}`)
  },
  reconcile(key, view) {
    const secret = view.get<Secret>("secrets", key)
    if (!isToken(secret) || secret.metadata.deletionTimestamp) return settled
    const { namespace = "", name, annotations = {} } = secret.metadata
    const accountName = annotations[nameAnnotation] ?? ""
    const uid = view.get("serviceAccounts", `${namespace}/${accountName}`)?.metadata.uid
    const plan = (say: string, write: Pick<Write, "method" | "body">): Plan => ({
      type: "write",
      writes: [{ ...write, path: objectPath(sources.secrets, namespace, name), sees: { source: "secrets", key } }],
      because: { say, about: { name, account: accountName }, read: [readOf(secret)] },
    })
    if (uid === undefined || (annotations[uidAnnotation] ?? uid) !== uid)
      return plan("serviceaccount-token/delete", { method: "DELETE" })
    if (secret.data?.["token"] && secret.data["namespace"] && secret.data["ca.crt"]) return settled
    const token = encodeToken(
      {
        iss: secretIssuer,
        [secretClaim("namespace")]: namespace,
        [secretClaim("secret.name")]: name,
        [secretClaim("service-account.name")]: accountName,
        [secretClaim("service-account.uid")]: uid,
        sub: accountUser(namespace, accountName).name,
      },
      view.config.tokenSigningKey ?? defaultSigningKey,
    )
    const filled = {
      ...secret,
      metadata: { ...secret.metadata, annotations: { ...annotations, [uidAnnotation]: uid } },
      data: {
        ...secret.data,
        "ca.crt": base64(view.config.rootCertificate ?? rootCertificate),
        namespace: base64(namespace),
        token: secret.data?.["token"] || base64(token),
      },
    }
    return plan("serviceaccount-token/fill", { method: "PUT", body: filled })
  },
}
