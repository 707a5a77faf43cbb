import type { ICustomResourceDefinition } from "kubernetes-models/apiextensions.k8s.io/v1"
import type { Served } from "../meta.ts"

export type Definition = Served<ICustomResourceDefinition>
export type Version = Definition["spec"]["versions"][number]
export type Names = Definition["spec"]["names"]
export type Condition = NonNullable<NonNullable<Definition["status"]>["conditions"]>[number]

export const conditionOf = ({ status }: Definition, type: string): Condition | undefined =>
  status?.conditions?.find((condition) => condition.type === type)
export const isTrue = (definition: Definition, type: string): boolean =>
  conditionOf(definition, type)?.status === "True"
