import { defineImage } from "./description.ts"
import type { Image } from "./image.ts"

/** The files that the task "Use an Image Volume With a Pod" mounts. It has no program. */
export const volumeArtifact: Image = defineImage({
  repository: "quay.io/crio/artifact",
  tags: /^v[12]$/,
  sizeBytes: 1_000,
  files: { "/dir/file": "1\n", "/file": "2\n" },
})
