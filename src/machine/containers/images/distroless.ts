// The distroless Node.js images: `node` is the entrypoint, and only the debug tags have a shell.
import { memoised } from "../../../core/base/memo.ts"
import { defineImage, ownedBy } from "./description.ts"
import type { Image } from "./image.ts"

const tags = /^(latest|nonroot|debug|debug-nonroot)$/
const node = "/nodejs/bin/node"
const tagCount = 4
const nonrootId = 65_532

function nodeImage(name: string, version: string): Image {
  const at = memoised(
    (tag): Image =>
      defineImage({
        repository: `gcr.io/distroless/${name}`,
        tags,
        sizeBytes: 50_000_000,
        ...(tag.startsWith("debug") ? { system: "busybox" } : {}),
        ...(tag.endsWith("nonroot") ? { user: String(nonrootId), workingDir: "/home/nonroot" } : {}),
        owners: { "/home/nonroot": ownedBy(nonrootId, 0o700) },
        entrypoint: [node],
        env: () => ({ NODE_VERSION: version }),
        tools: [node],
        programs: {
          node: (process) =>
            process.argv[0] === node ? { type: "run", program: "shell", config: process } : undefined,
        },
      }),
    tagCount,
  )
  return { ...at("latest"), at }
}

export const distrolessImages: readonly Image[] = Object.entries({
  "nodejs18-debian11": "18.20.0",
  "nodejs18-debian12": "18.20.0",
  "nodejs20-debian11": "20.20.0",
  "nodejs20-debian12": "20.20.0",
  "nodejs22-debian12": "22.22.0",
  "nodejs22-debian13": "22.22.0",
  "nodejs24-debian12": "24.15.0",
  "nodejs24-debian13": "24.15.0",
}).map(([name, version]) => nodeImage(name, version))
