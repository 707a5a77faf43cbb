import type { PolicyRule } from "../rules.ts"

export type RulesByRole = Readonly<Record<string, readonly PolicyRule[]>>

export const core = ""

export const watch = ["list", "watch"]
export const read = ["get", ...watch]
export const write = ["create", "delete", "deletecollection", "patch", "update"]
export const all = [...read, ...write].sort()

export const rule = (
  verbs: readonly string[],
  groups: string | readonly string[],
  resources: readonly string[],
  resourceNames?: readonly string[],
): PolicyRule => ({ verbs, apiGroups: [groups].flat(), resources, ...(resourceNames ? { resourceNames } : {}) })

export const recordEvents = rule(["create", "patch", "update"], [core, "events.k8s.io"], ["events"])
