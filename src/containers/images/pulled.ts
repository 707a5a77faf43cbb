import type { Context } from "../../sim/types.ts"
import { imageIn, kubeletRuntime } from "../runtime/records.ts"
import { findImage, type Found } from "./index.ts"
import { parseReference } from "./reference.ts"

/** The image of that name on this node. A declared one came with its declaration when it was pulled. */
export function pulledImage(
  { disk, firstRelease }: Pick<Context, "disk" | "firstRelease">,
  name: string,
  runtime = kubeletRuntime(disk),
): Extract<Found, { type: "image" }> | undefined {
  const reference = parseReference(name)
  if ("error" in reference) return undefined
  const declared = imageIn(disk, reference.full, runtime)?.declared
  const found = findImage(reference, firstRelease, declared ? [declared] : [])
  return found.type === "image" ? found : undefined
}
