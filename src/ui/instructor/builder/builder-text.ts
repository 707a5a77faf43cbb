import { builder } from "../../../messages/builder.ts"
import { addMessages } from "../../../messages/format.ts"

/** Translates the builder's messages, which are not part of the first download. */
export const t = addMessages("builder", builder)
