import { figure } from "../../../messages/figure.ts"
import { addMessages } from "../../../messages/format.ts"

export type FigureText = ReturnType<typeof addMessages<typeof figure>>

let translate: FigureText | undefined

/** Adds its messages when it is first called, because an experiment's embed loads this module before the catalogue. */
export const figureText: FigureText = (message, values) => {
  translate ??= addMessages("figure", figure)
  return translate(message, values)
}
