import type { ICertificateSigningRequest } from "kubernetes-models/certificates.k8s.io/v1"
import { fromBase64 } from "../../../base/base64.ts"
import { humanDuration } from "../../../base/duration.ts"
import { formatTime, type Instant } from "../../../base/instant.ts"
import { equalJson } from "../../../base/json.ts"
import { seconds } from "../../../base/time.ts"
import { duplicate, forbidden, invalid, notSupported, oneOf, required, type FieldError } from "../../field-error.ts"
import { goQuote } from "../../go-text.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { signerNameErrors } from "../../rules/signer-names.ts"
import { repeated } from "../admissionregistration/match-validation.ts"
import { ageColumn, nameColumn } from "../columns.ts"

export type SigningRequest = Served<ICertificateSigningRequest>
type Conditions = NonNullable<NonNullable<SigningRequest["status"]>["conditions"]>

/** The signer of certificates with which users authenticate to the API server. */
export const clientSigner = "kubernetes.io/kube-apiserver-client"

/** The conditions that can be set only through the approval subresource. */
const verdicts = ["Approved", "Denied"]

export const certificateSigningRequest = defineKind<SigningRequest>({
  kind: "CertificateSigningRequest",
  group: "certificates.k8s.io",
  version: "v1",
  plural: "certificatesigningrequests",
  shortNames: ["csr"],
  namespaced: false,
  subresources: ["approval", "status"],
  nameFormat: "path",
  selectable: { "spec.signerName": ({ spec }) => spec.signerName },
  columns: [
    nameColumn,
    ageColumn,
    { name: "SignerName", of: ({ spec }) => spec.signerName || "<none>" },
    { name: "Requestor", of: ({ spec }) => spec.username ?? "" },
    {
      name: "RequestedDuration",
      of: ({ spec }) =>
        spec.expirationSeconds === undefined ? "<none>" : humanDuration(seconds(spec.expirationSeconds)),
    },
    { name: "Condition", of: requestState },
  ],
  prepareForCreate(draft, { user }) {
    const { username: _, uid: __, groups: ___, extra: ____, ...spec } = draft.spec
    draft.spec = {
      ...spec,
      ...(user ? { username: user.name, ...(user.uid ? { uid: user.uid } : {}), groups: [...user.groups] } : {}),
    }
  },
  prepareForUpdate(draft, old, { subresource, now }) {
    draft.spec = old.spec
    if (subresource === "") return
    const conditions = dated(draft.status?.conditions ?? [], old.status?.conditions ?? [], now)
    draft.status = {
      ...(subresource === "approval" ? old.status : draft.status),
      ...(conditions.length ? { conditions } : {}),
    }
  },
  validate(request, old, { subresource }) {
    const { spec, status } = request
    return [
      ...specErrors(spec, old?.spec),
      ...conditionErrors(status?.conditions ?? [], old?.status?.conditions ?? []),
      ...certificateErrors(status?.certificate, old?.status?.certificate),
      ...(old ? changeErrors(request, old, subresource) : []),
    ]
  },
})

function dated(conditions: Conditions, old: Conditions, now: Instant): Conditions {
  return conditions.map((condition) => {
    const before = old.find(({ type, status }) => type === condition.type && status === condition.status)
    return {
      ...condition,
      lastUpdateTime: condition.lastUpdateTime ?? formatTime(now),
      lastTransitionTime: condition.lastTransitionTime ?? before?.lastTransitionTime ?? formatTime(now),
    }
  })
}

const usages = [
  "any",
  "cert sign",
  "client auth",
  "code signing",
  "content commitment",
  "crl sign",
  "data encipherment",
  "decipher only",
  "digital signature",
  "email protection",
  "encipher only",
  "ipsec end system",
  "ipsec tunnel",
  "ipsec user",
  "key agreement",
  "key encipherment",
  "microsoft sgc",
  "netscape sgc",
  "ocsp signing",
  "s/mime",
  "server auth",
  "signing",
  "timestamping",
]
const legacySigner = "kubernetes.io/legacy-unknown"

/**
 * Validates the spec. Only the PEM envelope of `request` is checked, not its contents. Upstream:
 * validateCertificateSigningRequest.
 */
function specErrors(
  {
    request,
    usages: requestedUsages = [],
    signerName = "",
    expirationSeconds: seconds,
  }: Partial<SigningRequest["spec"]>,
  old: SigningRequest["spec"] | undefined,
): FieldError[] {
  const isPem = pemTypes(request ?? "")[0] === "CERTIFICATE REQUEST"
  const wasUnknown = old?.usages?.some((usage) => !usages.includes(usage))
  const hadDuplicates = old?.usages && new Set(old.usages).size < old.usages.length
  return [
    ...(isPem ? [] : [invalid("spec.request", request ?? null, "PEM block type must be CERTIFICATE REQUEST")]),
    ...(requestedUsages.length ? [] : [required("spec.usages")]),
    ...(wasUnknown ? [] : requestedUsages.flatMap((usage, i) => oneOf(`spec.usages[${i}]`, usage, usages))),
    ...(hadDuplicates ? [] : repeated(requestedUsages, (i) => `spec.usages[${i}]`)),
    ...(signerName === legacySigner && old?.signerName !== legacySigner
      ? [invalid("spec.signerName", signerName, "the legacy signerName is not allowed via this API version")]
      : signerNameErrors(signerName, "spec.signerName")),
    ...((seconds ?? 600) < 600
      ? [invalid("spec.expirationSeconds", seconds, "may not specify a duration less than 600 seconds (10 minutes)")]
      : []),
  ]
}

function conditionErrors(conditions: Conditions, old: Conditions): FieldError[] {
  const at = "status.conditions"
  const types = (list: Conditions): string[] => list.map(({ type }) => type)
  const hadBoth = verdicts.every((type) => types(old).includes(type))
  const hadDuplicates = new Set(types(old)).size < old.length
  return conditions.flatMap(({ type, status }, i) => {
    const known = type === "Failed" || verdicts.includes(type) ? ["True"] : ["False", "True", "Unknown"]
    const before = types(conditions.slice(0, i))
    const isContradictory =
      verdicts.includes(type) && before.some((other) => other !== type && verdicts.includes(other))
    return [
      ...(type || types(old).includes("") ? [] : [required(`${at}[${i}].type`)]),
      ...(status
        ? known.includes(status)
          ? []
          : [notSupported(`${at}[${i}].status`, status, known)]
        : [required(`${at}[${i}].status`)]),
      ...(isContradictory && !hadBoth
        ? [invalid(at, type, "Approved and Denied conditions are mutually exclusive")]
        : []),
      ...(before.includes(type) && !hadDuplicates ? [duplicate(`${at}[${i}].type`, type)] : []),
    ]
  })
}

/**
 * Restricts changes to the status. Only the approval subresource may add or modify Approved and Denied, and only the
 * status subresource may set the certificate, once. Upstream: validateCertificateSigningRequestUpdate.
 */
function changeErrors({ status }: SigningRequest, { status: old }: SigningRequest, subresource: string): FieldError[] {
  const at = "status.conditions"
  const errors = [...verdicts, "Failed"].flatMap((type) => {
    const [now, before] = [status, old].map((each) =>
      (each?.conditions ?? []).filter((condition) => condition.type === type),
    ) as [Conditions, Conditions]
    if (now.length < before.length)
      return [forbidden(at, `updates may not remove a condition of type ${goQuote(type)}`)]
    if (type === "Failed" || subresource === "approval") return []
    if (now.length > before.length) return [forbidden(at, `updates may not add a condition of type ${goQuote(type)}`)]
    return equalJson(now, before) ? [] : [forbidden(at, `updates may not modify a condition of type ${goQuote(type)}`)]
  })
  if ((status?.certificate ?? "") === (old?.certificate ?? "")) return errors
  if (subresource !== "status")
    return [...errors, forbidden("status.certificate", "updates may not set certificate content")]
  return old?.certificate
    ? [...errors, forbidden("status.certificate", "updates may not modify existing certificate content")]
    : errors
}

function certificateErrors(certificate: string | undefined, old: string | undefined): FieldError[] {
  if (!certificate || certificate === old) return []
  const types = pemTypes(certificate)
  const other = types.find((type) => type !== "CERTIFICATE")
  const why =
    other !== undefined
      ? `only CERTIFICATE PEM blocks are allowed, found ${goQuote(other)}`
      : types.length === 0
        ? "must contain at least one CERTIFICATE PEM block"
        : undefined
  return why ? [invalid("status.certificate", "<certificate data>", why)] : []
}

/** The types of the PEM blocks in base64-encoded text. */
const pemTypes = (encoded: string): string[] =>
  [...fromBase64(encoded).matchAll(/^-----BEGIN ([^\n]*)-----\s*\n[^]*?^-----END \1-----/gm)].map(
    ([, type = ""]) => type,
  )

function requestState({ status }: Served<ICertificateSigningRequest>): string {
  const is = (type: string): boolean => status?.conditions?.some((condition) => condition.type === type) ?? false
  const decided = is("Denied") ? "Denied" : is("Approved") ? "Approved" : "Pending"
  return [decided, ...(is("Failed") ? ["Failed"] : []), ...(status?.certificate ? ["Issued"] : [])].join(",")
}
