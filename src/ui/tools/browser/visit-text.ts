import type { Visit } from "../../../worker/protocol/browser.ts"
import { errorCodes } from "./error-page.tsx"

export const resultText = ({ result }: Pick<Visit, "result">): string =>
  typeof result === "string" ? errorCodes[result] : String(result)

/** The name of the Pod that answered or, if the server is not in a Pod, of its machine. */
export const serverOf = ({ origin }: Visit): string | undefined => origin?.pod?.replace(/^.*\//, "") ?? origin?.machine

/** The tag of the image that answered, or the start of its digest. */
export function versionOf({ origin }: Visit): string {
  // Docker runs an image by its ID, which says nothing of a version.
  if (origin?.image === undefined || origin.machine === "laptop") return ""
  const [name = "", digest] = origin.image.split("@sha256:")
  return /:([^:/]+)$/.exec(name)?.[1] ?? digest?.slice(0, 7) ?? "latest"
}
