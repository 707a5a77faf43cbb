import { attempts } from "../../../../messages/attempts.ts"
import { addMessages } from "../../../../messages/format.ts"

/** These messages load with this code. */
export const attemptText = addMessages("attempts", attempts)
