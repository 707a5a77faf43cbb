import { figure } from "../../../messages/figure.ts"
import { addMessages } from "../../../messages/format.ts"

export const figureText = addMessages("figure", figure)

export type FigureText = typeof figureText
