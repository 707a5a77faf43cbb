import { done } from "../../machine/shell/commands/contract.ts"
import { identityCommands } from "../../machine/terminal/commands/identity.ts"
import { filesOn } from "../../machine/terminal/files.ts"
import type { Machine, TerminalCommand } from "../../machine/terminal/machine.ts"
import { ssh } from "../../machine/terminal/network/ssh.ts"
import { learnerId } from "../../machine/terminal/permissions.ts"
import { laptop } from "./laptop.ts"

/** What only the tasks' hosts have. */
const tools: readonly string[] =
  "apt apt-get crictl curl docker helm journalctl k kubeadm kubectl man podman systemctl wget yq".split(" ")

export const isMissingOnBase = (command: string): boolean => tools.includes(command)

const notFound =
  (name: string): TerminalCommand =>
  () =>
    done(127, "", `bash: ${name}: command not found\nOrrery: first connect to the task's host with ssh.\n`)

/** The machine on which an exam starts. */
export const examBase: Machine = {
  shell(hostName) {
    const shell = laptop.shell(hostName)
    return { ...shell, variables: { ...shell.variables, HOSTNAME: hostName }, aliases: {}, uid: learnerId }
  },
  files: filesOn,
  commands: { ...identityCommands, ...Object.fromEntries(tools.map((name) => [name, notFound(name)])) },
  programs: { ssh },
  isUninstalled: isMissingOnBase,
  absent: {},
}
