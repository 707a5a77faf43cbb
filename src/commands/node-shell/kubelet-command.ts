import { formatRelease } from "../../core/base/release.ts"
import { printError, print } from "../../machine/terminal/effects.ts"
import { nodeProgram } from "./node-program.ts"

/** `kubelet --version`: the installed binary's version, which the running kubelet has only after a restart. */
export const kubeletCommand = nodeProgram("kubelet", function* ({ argv }, { packages }) {
  if (argv.join(" ") !== "--version") {
    yield* printError("kubelet: only --version is simulated in a shell; use systemctl to run the kubelet\n")
    return 1
  }
  yield* print(`Kubernetes ${formatRelease(packages.kubelet.release)}\n`)
  return 0
})
