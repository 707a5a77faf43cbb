// Commands that leave a container's root directory or namespaces. On the node, they run in root's shell there.
import { baseName } from "../../../../core/base/base-name.ts"
import { done, failed } from "../../../shell/commands/contract.ts"
import { launch } from "../../../shell/commands/launchers.ts"
import { withOptions } from "../../../shell/commands/options.ts"
import { absolute, normalizePath, quoted } from "../../../shell/index.ts"
import { cannotOpen, parseNsenter } from "../../host/nsenter.ts"
import { initPid } from "../../host/pids.ts"
import { hasCapability } from "../../security.ts"
import { hostNamespace } from "../pid-namespace.ts"
import type { Command, ContainerCommandContext, ContainerCommandResult } from "./contract.ts"

const notPermitted = "Operation not permitted"
const notSimulatedCode = 127

const isShell = ([file = "sh", ...args]: readonly string[]): boolean =>
  ["sh", "bash"].includes(baseName(file)) && args.every((word) => /^-[il]+$|^--login$/.test(word))

/** `note` is printed first. */
export const onNode = (argv: readonly string[], note = ""): ContainerCommandResult => ({
  type: "client",
  name: "node-session",
  args: { argv: [isShell(argv) ? "" : `cd /; ${quoted(argv)}`, note] },
})

const networkNote = "Orrery: these commands use the node's network. On a real node they would keep the Pod's.\n"

export const chroot: Command = ([directory = "", ...argv], { process, mounts, files, directory: current }) => {
  const refuse = (why: string): ContainerCommandResult =>
    failed("chroot", `can't change root directory to '${directory}': ${why}`)
  if (!hasCapability(process.security, "SYS_CHROOT")) return refuse(notPermitted)
  const path = normalizePath(absolute(current, directory))
  if (!files.isDirectory(path))
    return refuse(files.permissions?.stat(path) ? "Permission denied" : "No such file or directory")
  const isNodeRoot =
    (path === "/proc/1/root" && process.pidNamespace?.id === hostNamespace) ||
    mounts().some(
      (mount) =>
        mount.path === path && mount.type === "disk" && normalizePath(`/${mount.from}`) === "/" && !mount.readOnly,
    )
  if (!isNodeRoot)
    return failed("chroot", "only a writable mount of the node's root directory is simulated", notSimulatedCode)
  return onNode(argv, process.security.hostNetwork ? "" : networkNote)
}

export const nsenter: Command = (args, ctx) => {
  const { process, files } = ctx
  const entry = parseNsenter(args)
  if ("type" in entry) return entry
  const { target, types, argv } = entry
  if (!files.isDirectory(`/proc/${target}`)) return cannotOpen(entry, "No such file or directory")
  if (!files.isDirectory(`/proc/${target}/ns`)) return cannotOpen(entry, "Permission denied")
  if (!hasCapability(process.security, "SYS_ADMIN"))
    return failed("nsenter", `reassociate to namespace 'ns/${types[0] ?? "mnt"}' failed: ${notPermitted}`)
  if (process.pidNamespace?.id !== hostNamespace)
    return process.pidNamespace
      ? failed("nsenter", "entering another container of the Pod is not simulated", notSimulatedCode)
      : launch(quoted(argv.length > 0 ? argv : ["sh"]), ctx)
  if (target !== initPid) return onNode(["nsenter", ...args])
  const usesNodeNetwork = types.includes("net") || process.security.hostNetwork
  if (types.includes("mnt")) return onNode(argv, usesNodeNetwork ? "" : networkNote)
  const [name = ""] = argv
  const isAboutNamespace =
    name === "hostname" ? types.includes("uts") : /^(ip|iptables|curl|wget|nc)$/.test(name) && usesNodeNetwork
  return isAboutNamespace
    ? onNode(argv)
    : failed("nsenter", "without --mount, this command is not simulated", notSimulatedCode)
}

const unshareOptions = {
  flags: "UrmuinpCf",
  long: {
    user: "U",
    "map-root-user": "r",
    mount: "m",
    uts: "u",
    ipc: "i",
    net: "n",
    pid: "p",
    cgroup: "C",
    fork: "f",
    "mount-proc": "",
  },
  leading: true,
}

/** Any user may create a user namespace, and has every capability in it. */
export const unshare: Command = withOptions(
  "unshare",
  unshareOptions,
  ({ has, rest }, { process }: ContainerCommandContext) => {
    if (!has("U") && !has("r") && !hasCapability(process.security, "SYS_ADMIN"))
      return failed("unshare", `unshare failed: ${notPermitted}`)
    const asRoot: Readonly<Record<string, string>> = { whoami: "root\n", "id -u": "0\n" }
    const line = rest.join(" ")
    if (line === "true") return done(0)
    if (has("r") && Object.hasOwn(asRoot, line)) return done(0, asRoot[line])
    const hint = "only `unshare -r whoami`, `unshare -r id -u` and `unshare … true` are simulated"
    return failed("unshare", `the kernel permits this, but ${hint}`, notSimulatedCode)
  },
)
