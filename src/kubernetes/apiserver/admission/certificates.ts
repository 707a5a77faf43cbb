// The admission plugins for CertificateSigningRequests.
// https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#authorization
import { goQuote } from "../../../core/api/go-text.ts"
import { clientSigner, type SigningRequest } from "../../../core/api/kinds/certificates/certificate-signing-request.ts"
import type { Status } from "../../../core/api/meta.ts"
import { mastersGroup } from "../../../core/api/rbac/policy.ts"
import { resourceAction } from "../../../core/api/rbac/rules.ts"
import { decodeRequest, valuesIn } from "../../../core/api/x509/certificates.ts"
import { fromBase64 } from "../../../core/base/base64.ts"
import { equalJson, type Json } from "../../../core/base/json.ts"
import { decideByRoles } from "../access/authorizer.ts"
import { refuse, type AdmissionPlugin, type Attributes } from "./plugin.ts"

const apiGroup = "certificates.k8s.io"

const isOfRequests = ({ resource, operation, subresource }: Attributes, requested: string, part: string): boolean =>
  resource.kind.group === apiGroup && operation === requested && subresource === part

/** Permission for a signer is granted by its name or for its whole domain. */
function checkSigner(attributes: Attributes, verb: "approve" | "sign"): Status | undefined {
  const { access, user, old } = attributes
  const { signerName } = (old as SigningRequest).spec
  const isAllowed = [signerName, `${signerName.split("/")[0]}/*`].some(
    (name) => decideByRoles(access.policy, user, resourceAction({ verb, apiGroup, resource: "signers", name })).allowed,
  )
  return isAllowed
    ? undefined
    : refuse(attributes, `user not permitted to ${verb} requests with signerName ${goQuote(signerName)}`)
}

export const certificateApproval: AdmissionPlugin = {
  name: "CertificateApproval",
  handles: (attributes) => isOfRequests(attributes, "UPDATE", "approval"),
  validate: (attributes) => checkSigner(attributes, "approve"),
}

export const certificateSigning: AdmissionPlugin = {
  name: "CertificateSigning",
  handles: (attributes) => isOfRequests(attributes, "UPDATE", "status"),
  validate(attributes) {
    const [after, before] = [attributes.object, attributes.old].map((each) => (each as SigningRequest).status as Json)
    return equalJson(after, before) ? undefined : checkSigner(attributes, "sign")
  },
}

export const certificateSubjectRestriction: AdmissionPlugin = {
  name: "CertificateSubjectRestriction",
  handles: (attributes) => isOfRequests(attributes, "CREATE", ""),
  validate(attributes) {
    const { signerName, request } = (attributes.object as SigningRequest).spec
    const groups = valuesIn(decodeRequest(fromBase64(request))?.subject ?? [], "O")
    if (signerName !== clientSigner || !groups.includes(mastersGroup)) return undefined
    return refuse(attributes, `use of ${clientSigner} signer with ${mastersGroup} group is not allowed`)
  },
}
