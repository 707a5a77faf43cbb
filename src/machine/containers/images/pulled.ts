import type { Context } from "../../../core/sim/types.ts"
import { imageIn, kubeletRuntime } from "../runtime/records.ts"
import { imageOfContent } from "./content.ts"
import { findImage, type Found } from "./index.ts"
import { parseReference } from "../../../core/api/images/reference.ts"

/** Looks up a pulled image on this node. A declaration, or the content of a pushed image, is stored by the pull. */
export function pulledImage(
  { disk }: Pick<Context, "disk">,
  name: string,
  runtime = kubeletRuntime(disk),
): Extract<Found, { type: "image" }> | undefined {
  const reference = parseReference(name)
  if ("error" in reference) return undefined
  const { declared, content } = imageIn(disk, reference.full, runtime) ?? {}
  if (content) return imageOfContent(content)
  const found = findImage(reference, declared ? [declared] : [])
  return found.type === "image" ? found : undefined
}
