import { commandError } from "../command-kit/errors.ts"
import type { Flag } from "../command-kit/flags.ts"
import { say, type Command } from "./command.ts"
import { configFlag, configurationFrom } from "./init.ts"
import { checkPublished, imagesOf, pullFailure, pullImage } from "./preflight.ts"

const flags: readonly Flag[] = [configFlag, { name: "kubernetes-version", type: "text" }]

const list: Command = {
  name: "config images list",
  summary: "Print a list of images kubeadm will use",
  flags,
  *run(call) {
    yield* say(...imagesOf(call, yield* configurationFrom(call)))
  },
}

const pull: Command = {
  name: "config images pull",
  summary: "Pull images used by kubeadm",
  flags,
  *run(call) {
    const cluster = yield* configurationFrom(call)
    checkPublished(cluster.release)
    for (const image of imagesOf(call, cluster)) {
      if (!(yield* pullImage(image))) throw commandError(pullFailure(image))
      yield* say(`[config/images] Pulled ${image}`)
    }
  },
}

export const configCommands: readonly Command[] = [list, pull]
