import type { SigningRequest } from "../../../core/api/kinds/certificates/certificate-signing-request.ts"
import { objectPath } from "../../../core/api/path.ts"
import { decodeRequest, valuesIn } from "../../../core/api/x509/certificates.ts"
import { fromBase64 } from "../../../core/base/base64.ts"
import { millis, seconds, type Micros } from "../../../core/base/time.ts"
import { readOf, settled, sources, type Controller, type Plan } from "../runtime/contract.ts"

const kubeletClientSigner = "kubernetes.io/kube-apiserver-client-kubelet"
const kubeletUsages = ["client auth,digital signature", "client auth,digital signature,key encipherment"]

/** The subresource of CertificateSigningRequests that a requester must be allowed to create. */
type Permission = "selfnodeclient" | "nodeclient"

const messages: Readonly<Record<Permission, string>> = {
  selfnodeclient: "Auto approving self kubelet client certificate after SubjectAccessReview.",
  nodeclient: "Auto approving kubelet client certificate after SubjectAccessReview.",
}

/** A request that was not authorized is reviewed again, with the back-off of the certificate controllers' queue. */
const retryFirst = millis(200)
const retryMax = seconds(1_000)

interface Review {
  readonly status?: { readonly allowed?: boolean }
}

interface Retry {
  readonly attempts: number
  readonly at: Micros
}

const reviewKey = (key: string, permission: Permission): string => `${key}|${permission}`
const retryKey = (key: string): string => `${key}|retry`
const withoutReviews = (key: string): Readonly<Record<string, null>> => ({
  [reviewKey(key, "selfnodeclient")]: null,
  [reviewKey(key, "nodeclient")]: null,
})

/**
 * Approves a kubelet's request for a client certificate if RBAC allows the requester to have one.
 * https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/#approval
 */
export const certificateApproving: Controller = {
  name: "certificatesigningrequest-approving",
  account: "certificate-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["certificateSigningRequests"],
  wakes: ({ key }) => [key],
  reconcile(key, view) {
    const request = view.get<SigningRequest>("certificateSigningRequests", key)
    const permissions = request && isUndecided(request) ? permissionsFor(request) : []
    if (!request || permissions.length === 0)
      return { ...settled, remember: { ...withoutReviews(key), [retryKey(key)]: null } }
    const retry = view.memory<Retry>(retryKey(key))
    if (retry && view.now < retry.at) return waitUntil(retry.at, request)
    for (const permission of permissions) {
      const answer = view.memory<Review>(reviewKey(key, permission))
      if (!answer) return review(request, permission)
      if (answer.status?.allowed) return approve(request, permission)
    }
    const attempts = retry?.attempts ?? 0
    const at = (view.now + Math.min(retryMax, retryFirst * (1 << Math.min(attempts, 16)))) as Micros
    const next: Retry = { attempts: attempts + 1, at }
    return { ...waitUntil(at, request), remember: { ...withoutReviews(key), [retryKey(key)]: next } }
  },
}

const isUndecided = ({ status }: SigningRequest): boolean =>
  !status?.certificate && !status?.conditions?.some(({ type }) => type === "Approved" || type === "Denied")

/**
 * The permissions that authorize the request, any one of which is enough. Empty if it is not for a kubelet's client
 * certificate.
 */
function permissionsFor({ spec }: SigningRequest): readonly Permission[] {
  if (spec.signerName !== kubeletClientSigner || !kubeletUsages.includes((spec.usages ?? []).toSorted().join()))
    return []
  const subject = decodeRequest(fromBase64(spec.request))?.subject ?? []
  const user = valuesIn(subject, "CN").at(-1) ?? ""
  if (valuesIn(subject, "O").join() !== "system:nodes" || !user.startsWith("system:node:")) return []
  return user === spec.username ? ["selfnodeclient", "nodeclient"] : ["nodeclient"]
}

const evidenceOf = (request: SigningRequest) => ({
  about: { name: request.metadata.name, user: request.spec.username ?? "" },
  read: [readOf(request)],
})

const waitUntil = (until: Micros, request: SigningRequest): Plan => ({
  type: "wait",
  until,
  why: "certificate-approving/unauthorized",
  ...evidenceOf(request),
})

function review(request: SigningRequest, permission: Permission): Plan {
  const { username = "", groups = [] } = request.spec
  const resourceAttributes = {
    group: "certificates.k8s.io",
    resource: "certificatesigningrequests",
    subresource: permission,
    verb: "create",
  }
  return {
    type: "write",
    writes: [
      {
        method: "POST",
        path: "/apis/authorization.k8s.io/v1/subjectaccessreviews",
        body: {
          apiVersion: "authorization.k8s.io/v1",
          kind: "SubjectAccessReview",
          spec: { user: username, groups, resourceAttributes },
        },
        keep: reviewKey(request.metadata.name, permission),
      },
    ],
    because: { say: "certificate-approving/review", ...evidenceOf(request) },
  }
}

function approve(request: SigningRequest, permission: Permission): Plan {
  const { name } = request.metadata
  const approved = { type: "Approved", status: "True", reason: "AutoApproved", message: messages[permission] }
  const status = { ...request.status, conditions: [...(request.status?.conditions ?? []), approved] }
  return {
    type: "write",
    writes: [
      {
        method: "PUT",
        path: objectPath(sources.certificateSigningRequests, "", name, "approval"),
        body: { ...request, status },
        sees: { source: "certificateSigningRequests", key: name },
      },
    ],
    because: { say: "certificate-approving/approve", ...evidenceOf(request) },
  }
}
