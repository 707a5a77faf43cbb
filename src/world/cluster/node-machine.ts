import { node } from "../../commands/node-shell/console.ts"
import { startOneshots } from "../../commands/node-shell/systemd/oneshots.ts"
import { kubeadmWith } from "../../commands/kubeadm/kubeadm.ts"
import { startKernel } from "../../machine/containers/host-kernel/running.ts"
import type { Program } from "../../core/sim/types.ts"
import type { Machine } from "../../machine/terminal/machine.ts"
import { terminalOn } from "../../machine/terminal/terminal.ts"
import { essentialAddons } from "./addons/essential.ts"
import { manifestNotices } from "./manifest-notices.ts"

/** A node's shell, with a kubeadm that installs this cluster's add-ons. */
export const nodeMachine: Machine = {
  ...node,
  programs: { ...node.programs, kubeadm: kubeadmWith(essentialAddons) },
  noticesAfterLine: manifestNotices,
}

const terminal = terminalOn(nodeMachine)

/** The console of a machine. It starts when it is first used, so it costs nothing until then. */
export const nodeConsole: Program = {
  ...terminal,
  start(context, config) {
    startKernel(context)
    startOneshots(context)
    return terminal.start(context, config)
  },
}
