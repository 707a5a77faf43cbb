import type { Kind } from "../kind.ts"
import type { ApiObject } from "../meta.ts"

/** Defaulting and validation that several kinds share. Spread it into the options of `defineKind`. */
export type Rules<T extends ApiObject = ApiObject> = Partial<
  Pick<Kind<T>, "defaults" | "prepareForCreate" | "prepareForUpdate" | "validate" | "warnings">
>
