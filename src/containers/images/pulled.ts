import type { Context } from "../../sim/types.ts"
import { imageIn, kubeletRuntime } from "../runtime/records.ts"
import { findImage, type Found } from "./index.ts"
import { parseReference } from "./reference.ts"

/** Looks up a pulled image on this node. A declared image's declaration is stored when it is pulled. */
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
