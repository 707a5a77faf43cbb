import type { IScale } from "kubernetes-models/autoscaling/v1"
import type { ITokenRequest } from "kubernetes-models/authentication.k8s.io/v1"
import type { IEviction } from "kubernetes-models/policy/v1"
import { invalid, notNegative } from "../field-error.ts"
import { defineKind } from "../kind.ts"
import type { Served } from "../meta.ts"
import { ageColumn, nameColumn } from "./columns.ts"

// Kinds that are not resources, but are read and written through subresources of other kinds.

export type Scale = Served<IScale>
export type Eviction = Served<IEviction>
export type TokenRequest = Served<ITokenRequest>

/** A workload's desired and current replicas, in the same form for every kind. */
export const scale = defineKind<Scale>({
  kind: "Scale",
  group: "autoscaling",
  version: "v1",
  plural: "scales",
  columns: [
    { ...nameColumn, format: "" },
    {
      name: "Desired",
      type: "integer",
      description: "replicas is the desired number of instances for the scaled object.",
      of: ({ spec }) => spec?.replicas ?? 0,
    },
    {
      name: "Available",
      type: "integer",
      description: "replicas is the actual number of observed instances of the scaled object.",
      of: ({ status }) => status?.replicas ?? 0,
    },
    ageColumn,
  ],
  validate: ({ spec }) => notNegative("spec.replicas", spec?.replicas),
})

/** A request to delete a Pod if its disruption budget allows it. */
export const eviction = defineKind<Eviction>({ kind: "Eviction", group: "policy", version: "v1", plural: "evictions" })

const tokenSecondsDefault = 3_600
const tokenSecondsMin = 600
const tokenSecondsMax = 2 ** 32

/** A request for a ServiceAccount token. */
export const tokenRequest = defineKind<TokenRequest>({
  kind: "TokenRequest",
  group: "authentication.k8s.io",
  version: "v1",
  plural: "tokenrequests",
  defaults(draft) {
    draft.spec = { ...draft.spec, expirationSeconds: draft.spec?.expirationSeconds ?? tokenSecondsDefault }
  },
  validate({ spec }) {
    const { expirationSeconds: seconds = tokenSecondsDefault } = spec ?? {}
    if (seconds < tokenSecondsMin)
      return [invalid("spec.expirationSeconds", seconds, "may not specify a duration less than 10 minutes")]
    return seconds > tokenSecondsMax
      ? [invalid("spec.expirationSeconds", seconds, "may not specify a duration larger than 2^32 seconds")]
      : []
  },
})
