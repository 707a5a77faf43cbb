import { clientSigner, type SigningRequest } from "../../core/api/kinds/certificates/certificate-signing-request.ts"
import { objectPath } from "../../core/api/path.ts"
import {
  clusterAuthority,
  decodeRequest,
  digest,
  encodeCertificate,
  valuesIn,
  type Name,
} from "../../core/api/x509/certificates.ts"
import { base64, fromBase64 } from "../../core/base/base64.ts"
import { instant, type Instant } from "../../core/base/instant.ts"
import type { Json } from "../../core/base/json.ts"
import { minutes, seconds } from "../../core/base/time.ts"
import { readOf, settled, sources, type Controller, type ManagerConfig } from "./runtime/contract.ts"
import { readCertificate } from "../../core/api/x509/pki.ts"

/** The extended key usage that each built-in signer requires. */
const signers: ReadonlyMap<string, string> = new Map([
  [clientSigner, "client auth"],
  ["kubernetes.io/kube-apiserver-client-kubelet", "client auth"],
  ["kubernetes.io/kubelet-serving", "server auth"],
])
const optionalUsages = ["digital signature", "key encipherment"]

/** `--cluster-signing-duration` */
const durationSecondsMax = 365 * 24 * 3_600
/** Certificates are backdated slightly, to allow for clock skew. */
const backdate = minutes(5)
const serialBytes = 16

/**
 * Issues certificates for approved CertificateSigningRequests that name a built-in signer.
 * https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#kubernetes-signers
 */
export const certificateSigning: Controller = {
  name: "certificatesigningrequest-signing",
  account: "certificate-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["certificateSigningRequests"],
  wakes: ({ key, object }) => (object ? [key] : []),
  reconcile(key, view) {
    const request = view.get<SigningRequest>("certificateSigningRequests", key)
    if (!request || !awaitsCertificate(request)) return settled
    const issued = issue(request, view.instant, view.config.signing)
    const failed = (message: string): Json => ({
      type: "Failed",
      status: "True",
      reason: "SignerValidationFailure",
      message,
    })
    const status =
      "error" in issued
        ? { conditions: [...(request.status?.conditions ?? []), failed(issued.error)] }
        : { ...request.status, certificate: base64(issued.certificate) }
    return {
      type: "write",
      writes: [
        {
          method: "PUT",
          path: objectPath(sources.certificateSigningRequests, "", key, "status"),
          body: { ...request, status },
          sees: { source: "certificateSigningRequests", key },
        },
      ],
      because: {
        say: "error" in issued ? "certificate-signing/failed" : "certificate-signing/issued",
        about: { name: key, error: "error" in issued ? issued.error : "" },
        read: [readOf(request)],
      },
    }
  },
}

function awaitsCertificate({ spec, status }: SigningRequest): boolean {
  const is = (type: string): boolean => status?.conditions?.some((condition) => condition.type === type) ?? false
  return signers.has(spec.signerName) && is("Approved") && !is("Denied") && !is("Failed") && !status?.certificate
}

function issue(
  { metadata, spec }: SigningRequest,
  now: Instant,
  signing: ManagerConfig["signing"],
): { readonly certificate: string } | { readonly error: string } {
  const durationMax = signing?.durationMicros ?? seconds(durationSecondsMax)
  const { usages = [], expirationSeconds = durationMax / seconds(1) } = spec
  const authority = signing && readCertificate(signing.authority)
  const request = decodeRequest(fromBase64(spec.request))
  if (!request) return { error: "unable to parse the certificate request" }
  const error = whyRefused(spec.signerName, request.subject, usages)
  if (error) return { error }
  const fields = {
    ...request,
    serial: digest(metadata.uid ?? "").slice(0, serialBytes),
    issuer: authority?.subject ?? clusterAuthority.name,
    notBefore: instant(now - backdate),
    notAfter: instant(now + Math.min(seconds(expirationSeconds), durationMax)),
    usages,
  }
  return { certificate: encodeCertificate(fields, authority?.publicKey ?? clusterAuthority.key) }
}

function whyRefused(signer: string, subject: Name, usages: readonly string[]): string | undefined {
  const required = signers.get(signer) ?? ""
  const other = usages.find((usage) => usage !== required && !optionalUsages.includes(usage))
  if (signer === clientSigner) {
    if (other) return `invalid usage for client certificate: ${other}`
    return usages.includes(required) ? undefined : `missing required usage for client certificate: ${required}`
  }
  if (valuesIn(subject, "O").join() !== "system:nodes") return "subject organization is not system:nodes"
  if (!valuesIn(subject, "CN").at(-1)?.startsWith("system:node:"))
    return "subject common name does not begin with system:node:"
  const isExact = !other && usages.includes(required) && usages.includes("digital signature")
  return isExact ? undefined : `usages did not match [${[required, ...optionalUsages].sort().join(" ")}]`
}
