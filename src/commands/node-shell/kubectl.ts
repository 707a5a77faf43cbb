import { kubectl, readsManifest } from "../kubectl/kubectl.ts"
import { pluginCommands } from "../kubectl/plugins.ts"
import type { CallProgram } from "../../machine/terminal/machine.ts"
import { nodeProgram } from "./node-program.ts"

/** The kubectl package of a node. Like any kubectl, it needs a kubeconfig, which only control plane nodes have. */
export const nodeKubectl: CallProgram = {
  ...nodeProgram(
    "kubectl",
    (args, { packages }) => kubectl({ ...args, release: packages.kubectl.release }),
    "not on this machine: use the laptop's shell",
  ),
  readsAll: readsManifest,
  plugins: pluginCommands,
}
