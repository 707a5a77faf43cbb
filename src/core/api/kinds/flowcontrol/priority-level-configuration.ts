import type { ILimitResponse, IPriorityLevelConfiguration } from "kubernetes-models/flowcontrol.apiserver.k8s.io/v1"
import { equalJson, type Json } from "../../../base/json.ts"
import { forbidden, invalid, oneOf, required, type FieldError } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import { internalForm } from "../internal-form.ts"
import { conditionErrors } from "./condition-validation.ts"

type Level = Served<IPriorityLevelConfiguration>
type LevelSpec = NonNullable<Level["spec"]>

/**
 * The annotation with which v1beta3 marks a `nominalConcurrencyShares` of 0. It is forbidden in v1, where the field
 * itself can hold 0.
 */
const zeroShares = "flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares"

export const priorityLevelConfiguration = defineKind<Level>({
  kind: "PriorityLevelConfiguration",
  group: "flowcontrol.apiserver.k8s.io",
  version: "v1",
  plural: "prioritylevelconfigurations",
  missingBuiltIns: "not simulated: there is no priority and fairness, so the default priority levels do not exist",
  namespaced: false,
  subresources: ["status"],
  generationFrom: ["spec"],
  simulated: false,
  columns: [
    nameColumn,
    { name: "Type", of: ({ spec }) => spec?.type ?? "" },
    { name: "NominalConcurrencyShares", of: ({ spec }) => spec?.limited?.nominalConcurrencyShares ?? "<none>" },
    { name: "Queues", of: ({ spec }) => spec?.limited?.limitResponse?.queuing?.queues ?? "<none>" },
    { name: "HandSize", of: ({ spec }) => spec?.limited?.limitResponse?.queuing?.handSize ?? "<none>" },
    { name: "QueueLengthLimit", of: ({ spec }) => spec?.limited?.limitResponse?.queuing?.queueLengthLimit ?? "<none>" },
    ageColumn,
  ],
  defaults({ spec }) {
    if (spec?.exempt) Object.assign(spec.exempt, { nominalConcurrencyShares: 0, lendablePercent: 0, ...spec.exempt })
    if (spec?.limited)
      Object.assign(spec.limited, { nominalConcurrencyShares: 30, lendablePercent: 0, ...spec.limited })
    const queuing = spec?.limited?.limitResponse?.queuing
    if (!queuing) return
    queuing.handSize ||= 8
    queuing.queues ||= 64
    queuing.queueLengthLimit ||= 50
  },
  validate({ metadata, spec, status }, _old, { subresource }) {
    if (subresource === "status") return conditionErrors(status?.conditions ?? [])
    return [
      ...(metadata.annotations?.[zeroShares] === undefined
        ? []
        : [forbidden("metadata.annotations", `annotation '${zeroShares}' is forbidden`)]),
      ...levelErrors(spec ?? { type: "" }, metadata.name),
    ]
  },
})

const catchAllSpec = {
  type: "Limited",
  limited: { nominalConcurrencyShares: 5, lendablePercent: 0, limitResponse: { type: "Reject" } },
} as const

/**
 * Validates the spec as upstream's ValidatePriorityLevelConfigurationSpec does, and checks the fixed specs of the two
 * mandatory levels, "exempt" and "catch-all".
 */
function levelErrors(spec: LevelSpec, name: string): FieldError[] {
  const { type, limited, exempt } = spec
  const formOf = (level: LevelSpec): Json => internalForm("PriorityLevelConfigurationSpec", level)
  const fixedAs = (expected: LevelSpec, why: string): FieldError[] =>
    equalJson(formOf(spec), formOf(expected)) ? [] : [invalid("spec", formOf(spec), `spec of '${name}' ${why}`)]
  return [
    ...((name === "exempt") === (type === "Exempt")
      ? []
      : [invalid("spec.type", type, "must be 'Exempt' if and only if `name` is 'exempt'")]),
    ...(type === "Exempt" && limited ? [forbidden("spec.limited", "must be nil if the type is not Limited")] : []),
    ...(type === "Exempt" && exempt ? shareErrors(exempt, "spec.exempt") : []),
    ...(type === "Limited" && exempt ? [forbidden("spec.exempt", "must be nil if the type is Limited")] : []),
    ...(type === "Limited"
      ? limited
        ? limitedErrors(limited, "spec.limited")
        : [required("spec.limited", "must not be empty when type is Limited")]
      : []),
    ...(type ? oneOf("spec.type", type, ["Exempt", "Limited"]) : [required("spec.type")]),
    ...(name === "exempt"
      ? fixedAs(
          { type: "Exempt", ...(exempt ? { exempt } : {}) },
          "except the 'spec.exempt' field must equal the fixed value",
        )
      : []),
    ...(name === "catch-all" ? fixedAs(catchAllSpec, "must equal the fixed value") : []),
  ]
}

function shareErrors(
  {
    nominalConcurrencyShares: shares = 0,
    lendablePercent: percent = 0,
  }: { readonly nominalConcurrencyShares?: number; readonly lendablePercent?: number },
  at: string,
): FieldError[] {
  return [
    ...(shares < 0 ? [invalid(`${at}.nominalConcurrencyShares`, shares, "must be a non-negative integer")] : []),
    ...(percent < 0 || percent > 100
      ? [invalid(`${at}.lendablePercent`, percent, "must be between 0 and 100, inclusive")]
      : []),
  ]
}

function limitedErrors(limited: NonNullable<LevelSpec["limited"]>, at: string): FieldError[] {
  const { limitResponse: response, borrowingLimitPercent: borrowed } = limited
  const [shares, percent] = (["nominalConcurrencyShares", "lendablePercent"] as const).map((field) =>
    shareErrors({ [field]: limited[field] ?? 0 }, at),
  )
  return [
    ...(shares ?? []),
    ...responseErrors(response ?? { type: "" }, `${at}.limitResponse`),
    ...(percent ?? []),
    ...((borrowed ?? 0) < 0
      ? [invalid(`${at}.borrowingLimitPercent`, borrowed, "if specified, must be a non-negative integer")]
      : []),
  ]
}

function responseErrors({ type, queuing }: ILimitResponse, at: string): FieldError[] {
  if (!type) return [required(`${at}.type`)]
  if (type === "Reject")
    return queuing ? [forbidden(`${at}.queuing`, "must be nil if limited.limitResponse.type is not Limited")] : []
  if (type !== "Queue") return oneOf(`${at}.type`, type, ["Queue", "Reject"])
  return queuing
    ? queuingErrors(queuing, `${at}.queuing`)
    : [required(`${at}.queuing`, "must not be empty if limited.limitResponse.type is Limited")]
}

const queuesMax = 10_000_000
const hashBits = 60

function queuingErrors(
  { queues = 0, handSize = 0, queueLengthLimit = 0 }: NonNullable<ILimitResponse["queuing"]>,
  at: string,
): FieldError[] {
  const positive = (field: string, value: number): FieldError[] =>
    value > 0 ? [] : [invalid(`${at}.${field}`, value, "must be positive")]
  const hand = (why: string): FieldError[] => [invalid(`${at}.handSize`, handSize, why)]
  return [
    ...positive("queueLengthLimit", queueLengthLimit),
    ...positive("queues", queues),
    ...(queues > queuesMax ? [invalid(`${at}.queues`, queues, `must not be greater than ${queuesMax}`)] : []),
    ...positive("handSize", handSize),
    ...(handSize > 0 && handSize > queues ? hand(`should not be greater than queues (${queues})`) : []),
    ...(handSize > 0 && handSize <= queues && !fitsHash(queues, handSize)
      ? hand(
          `required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than ${hashBits}`,
        )
      : []),
  ]
}

/**
 * Whether a request's hash has enough bits to choose `handSize` of the `queues`, as API Priority and Fairness does in
 * shuffle sharding.
 */
function fitsHash(queues: number, handSize: number): boolean {
  let hands = 1n
  for (let dealt = 0; dealt < handSize && queues > 1; dealt++) {
    hands *= BigInt(queues)
    if (hands > 1n << BigInt(hashBits)) return false
  }
  return true
}
