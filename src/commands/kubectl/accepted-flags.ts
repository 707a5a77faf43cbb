// Every flag of the real kubectl is either implemented or refused as not simulated. Any other flag is unknown.
import { flagsOfType, notSimulated, type Flag } from "../../machine/options/flags.ts"
import { recordFlagsOf } from "./change-cause.ts"
import { commonFlags, type Command } from "./command.ts"

export type Signature = Pick<Command, "name" | "flags">

export const commonFlagsNotSimulated: readonly Flag[] = notSimulated(
  ..."cache-dir disable-compression kuberc log-flush-frequency match-server-version password".split(" "),
  ..."profile profile-output tls-server-name username vmodule warnings-as-errors".split(" "),
)

const notSimulatedByCommand: Readonly<Record<string, string>> = {
  apply: "openapi-patch",
  "apply edit-last-applied": "record windows-line-endings",
  attach: "detach-keys",
  "cluster-info dump": "pod-running-timeout",
  "config set": "set-raw-bytes",
  "config set-cluster": "proxy-url",
  "config set-credentials":
    "auth-provider auth-provider-arg exec-api-version exec-arg exec-command exec-env exec-interactive-mode exec-provide-cluster-info",
  cp: "retries",
  create: "windows-line-endings",
  debug: "filename,f",
  delete: "interactive,i",
  describe: "chunk-size",
  diff: "prune prune-allowlist",
  edit: "save-config windows-line-endings",
  events: "chunk-size",
  exec: "filename,f",
  kustomize:
    "as-current-user enable-managedby-label env,e helm-api-versions helm-command helm-debug helm-kube-version mount network network-name reorder",
  proxy:
    "accept-hosts accept-paths api-prefix append-server-path disable-filter keepalive reject-methods reject-paths unix-socket,u www,w www-prefix,P",
  run: "detach-keys filename,f kustomize,k recursive,R",
}

export const flagsNotSimulatedOf = ({ name }: Signature): readonly Flag[] =>
  notSimulated(...(notSimulatedByCommand[name]?.split(" ") ?? []))

/** The `-o` of these commands has formats of its own. */
const withoutPrinter = ["apply view-last-applied", "config get-contexts", "delete", "explain", "kustomize", "version"]

export const printsObjects = ({ name, flags }: Signature): boolean =>
  !withoutPrinter.includes(name) && flags.some((flag) => flag.name === "output")

function printFlagsOf(command: Signature): readonly Flag[] {
  if (!printsObjects(command)) return []
  const templates = [...flagsOfType("bool", "allow-missing-template-keys"), ...notSimulated("template")]
  return [...flagsOfType("bool", "show-managed-fields"), ...(command.name === "api-resources" ? [] : templates)]
}

/** The first declaration of a name counts. */
export const acceptedFlagsOf = (command: Signature): readonly Flag[] => [
  ...command.flags,
  ...printFlagsOf(command),
  ...recordFlagsOf(command),
  ...commonFlags,
  ...flagsNotSimulatedOf(command),
  ...commonFlagsNotSimulated,
]
