// Flannel's two images, under the names that its manifests have used. The agent is in kubernetes/addons/flannel/.
import type { JsonObject } from "../../../core/base/json.ts"
import { goFlags } from "../programs/tools/options.ts"
import { defineImage, type Starter } from "./description.ts"
import type { Image } from "./image.ts"

const startFlanneld: Starter = (process) => {
  const port = Number(goFlags(process.argv)["healthz-port"])
  const config: JsonObject = { ...process, healthPorts: port > 0 ? [port] : [] }
  return { type: "run", program: "flanneld", processName: "flanneld", config }
}

const agent = (repository: string): Image =>
  defineImage({
    repository,
    tags: /^v0\.\d{1,2}\.\d{1,2}$/,
    sizeBytes: 34_000_000,
    system: "alpine",
    entrypoint: ["/opt/bin/flanneld"],
    files: { "/opt/bin/install-conf": '#!/bin/sh\ncp -f "$1" "$2"\n' },
    programs: { flanneld: startFlanneld },
  })

const plugin = (repository: string): Image =>
  defineImage({
    repository,
    tags: /^v1\.\d{1,2}\.\d{1,2}(-flannel\d)?$/,
    sizeBytes: 5_000_000,
    system: "alpine",
    files: { "/flannel": "Orrery: this file stands for the executable of Flannel's CNI plugin\n" },
  })

export const flannelImages: readonly Image[] = ["ghcr.io/flannel-io", "docker.io/flannel"].flatMap((owner) => [
  agent(`${owner}/flannel`),
  plugin(`${owner}/flannel-cni-plugin`),
])
