import { addMessages } from "../../messages/format.ts"
import { speech } from "../../messages/speech.ts"

/** Translates a message of `speech`. Import it only from code that loads on demand. */
export const speechText = addMessages("speech", speech)
