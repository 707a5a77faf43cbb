import { translateMessage } from "../../../messages/format.ts"
import { copyText } from "../../platform/clipboard.ts"
import { refuse } from "./world.ts"

/** Copies text, or tells the user that the browser has refused. Resolves to whether it was copied. */
export async function tryCopy(text: string): Promise<boolean> {
  try {
    await copyText(text)
    return true
  } catch {
    refuse({ message: translateMessage("refused>clipboard") })
    return false
  }
}
