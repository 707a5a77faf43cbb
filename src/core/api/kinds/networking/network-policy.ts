import type { INetworkPolicy, INetworkPolicyPeer, INetworkPolicyPort } from "kubernetes-models/networking.k8s.io/v1"
import { networkOf, parseCidr } from "../../../base/cidr.ts"
import { forbidden, invalid, malformed, oneOf, required, type FieldError } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { isPortName, isPortNumber } from "../../names.ts"
import { validateCidr } from "../../rules/addresses.ts"
import { validateSelector } from "../../rules/selector-rules.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import { selectorCell } from "../workload-columns.ts"

type Policy = Served<INetworkPolicy>
type Spec = NonNullable<Policy["spec"]>

export const networkPolicy = defineKind<Policy>({
  kind: "NetworkPolicy",
  group: "networking.k8s.io",
  version: "v1",
  plural: "networkpolicies",
  shortNames: ["netpol"],
  generationFrom: ["spec"],
  columns: [nameColumn, { name: "Pod-Selector", of: ({ spec }) => selectorCell(spec?.podSelector) }, ageColumn],
  defaults({ spec }) {
    if (!spec) return
    if (!spec.policyTypes?.length) spec.policyTypes = spec.egress?.length ? ["Ingress", "Egress"] : ["Ingress"]
    for (const { ports = [] } of [...(spec.ingress ?? []), ...(spec.egress ?? [])])
      for (const port of ports) port.protocol ??= "TCP"
  },
  validate: ({ spec }, old) => (spec ? specErrors(spec, old?.spec ? blocksOf(old.spec) : []) : []),
})

/**
 * The ingress and egress rules in one form. `side` is the name of the field that holds the rule's peers: "from" or
 * "to".
 */
const rulesOf = ({
  ingress = [],
  egress = [],
}: Spec): {
  readonly at: string
  readonly ports: readonly INetworkPolicyPort[]
  readonly peers: readonly INetworkPolicyPeer[]
  readonly side: string
}[] => [
  ...ingress.map(({ ports = [], from = [] }, i) => ({ at: `spec.ingress[${i}]`, ports, peers: from, side: "from" })),
  ...egress.map(({ ports = [], to = [] }, i) => ({ at: `spec.egress[${i}]`, ports, peers: to, side: "to" })),
]

/** The CIDRs that a policy already has. An update may keep them, even in a non-canonical form. */
const blocksOf = (spec: Spec): string[] =>
  rulesOf(spec).flatMap(({ peers }) =>
    peers.flatMap(({ ipBlock }) => (ipBlock ? [ipBlock.cidr, ...(ipBlock.except ?? [])] : [])),
  )

/**
 * Validates a NetworkPolicy's spec. `known` lists the CIDRs of the old object, whose format is not checked again.
 * Upstream: ValidateNetworkPolicySpec.
 */
function specErrors(spec: Spec, known: readonly string[]): FieldError[] {
  const { podSelector, policyTypes = [] } = spec
  const errors = validateSelector(podSelector, "spec.podSelector")
  for (const { at, ports, peers, side } of rulesOf(spec)) {
    errors.push(
      ...ports.flatMap((port, i) => portErrors(port, `${at}.ports[${i}]`)),
      ...peers.flatMap((peer, i) => peerErrors(peer, `${at}.${side}[${i}]`, known)),
    )
  }
  if (policyTypes.length > 2)
    return [...errors, invalid("spec.policyTypes", policyTypes, "may not specify more than two policyTypes")]
  return [...errors, ...policyTypes.flatMap((type, i) => oneOf(`spec.policyTypes[${i}]`, type, ["Ingress", "Egress"]))]
}

function portErrors({ protocol, port, endPort }: INetworkPolicyPort, at: string): FieldError[] {
  const errors = protocol === undefined ? [] : oneOf(`${at}.protocol`, protocol, ["TCP", "UDP", "SCTP"])
  const end = (value: unknown, why: string): FieldError[] =>
    endPort === undefined ? [] : [invalid(`${at}.endPort`, value, why)]
  if (port === undefined) return [...errors, ...end(endPort, "may not be specified when `port` is not specified")]
  if (typeof port === "string")
    return [
      ...errors,
      ...end(endPort, "may not be specified when `port` is non-numeric"),
      ...malformed(`${at}.port`, port, isPortName),
    ]
  errors.push(...isPortNumber(port).map((why) => invalid(`${at}.port`, port, why)))
  if (endPort === undefined) return errors
  return [
    ...errors,
    ...(endPort < port ? end(port, "must be greater than or equal to `port`") : []),
    ...isPortNumber(endPort).flatMap((why) => end(endPort, why)),
  ]
}

function peerErrors(
  { podSelector, namespaceSelector, ipBlock }: INetworkPolicyPeer,
  at: string,
  known: readonly string[],
): FieldError[] {
  const errors = [
    ...validateSelector(podSelector, `${at}.podSelector`),
    ...validateSelector(namespaceSelector, `${at}.namespaceSelector`),
  ]
  if (ipBlock) errors.push(...blockErrors(ipBlock, `${at}.ipBlock`, known))
  if (!podSelector && !namespaceSelector && !ipBlock) return [required(at, "must specify a peer")]
  return ipBlock && (podSelector || namespaceSelector)
    ? [...errors, forbidden(at, "may not specify both ipBlock and another peer")]
    : errors
}

/** Validates an `ipBlock`: each `except` entry must be a strict subset of `cidr`. Upstream: ValidateIPBlock. */
function blockErrors(
  { cidr, except = [] }: NonNullable<INetworkPolicyPeer["ipBlock"]>,
  at: string,
  known: readonly string[],
): FieldError[] {
  if (!cidr) return [required(`${at}.cidr`)]
  const errors = validateCidr(`${at}.cidr`, cidr, known)
  const whole = parseCidr(cidr, true)
  if (!whole) return errors
  return [
    ...errors,
    ...except.flatMap((text, i) => {
      const field = `${at}.except[${i}]`
      const part = parseCidr(text, true)
      const isWithin =
        !part ||
        (part.family === whole.family &&
          part.prefix > whole.prefix &&
          networkOf({ ...part, prefix: whole.prefix }).address === networkOf(whole).address)
      return [
        ...validateCidr(field, text, known),
        ...(isWithin ? [] : [invalid(field, text, "must be a strict subset of `cidr`")]),
      ]
    }),
  ]
}
