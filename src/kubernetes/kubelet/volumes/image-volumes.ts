// Volumes whose content is the file system of an image.
import type { Pod, Volume } from "../../../core/api/kinds/core/pod/types.ts"
import type { Files } from "../../../machine/containers/files/tree.ts"
import { pulledImage } from "../../../machine/containers/images/pulled.ts"
import type { Context } from "../../../core/sim/types.ts"

export const imageVolumesOf = ({ spec }: Pod): readonly Volume[] =>
  (spec.volumes ?? []).filter(({ image }) => image !== undefined)

/** The files of a volume's image, which the kubelet has pulled before. */
export function imageVolumeFiles(context: Context, { image }: Volume): Files {
  const files = Object.entries(pulledImage(context, image?.reference ?? "")?.image.files ?? {})
  return Object.fromEntries(
    files.map(([path, text]) => [path.slice(1), { text, mode: text.startsWith("#!") ? 0o755 : 0o644 }]),
  )
}
