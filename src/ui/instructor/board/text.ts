import { addMessages } from "../../../messages/format.ts"
import { board } from "../../../messages/live-class.ts"

export const t = addMessages("board", board)
