// Files that a learner has edited on a machine, and that have not taken effect.
import { nameOf, text, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import type { Micros } from "../../../core/base/time.ts"
import { diskReaderOf } from "../../../core/sim/disk.ts"
import type { Host } from "../../../core/sim/host.ts"
import { watchedFolder } from "../../../kubernetes/kubelet/static-pods/static-pods.ts"
import { readMapping } from "../../../machine/config/config-file.ts"
import { containerdConfigPath } from "../../../machine/config/runtimes.ts"
import { ownershipRoot, type Inode } from "../../../machine/containers/files/ownership.ts"
import { exitErrorKey, type ExitError } from "../../../machine/containers/programs/startup.ts"
import { defineCause, type Cause, type Reason } from "../../diagnosis/cause.ts"
import type { Values } from "../../diagnosis/phrases.ts"
import { valuesNamed } from "./work.ts"

export const awaitsRestart = defineCause("review/not-restarted", {
  text: {
    default:
      "The {{program}} service on {{host}} has not been restarted since {{path}} was last written. A change needs a restart to take effect.",
    static:
      "The API server on {{host}} has not been restarted since {{path}} changed, and reads that file only when it starts. Restarting the kubelet or deleting the mirror Pod does not restart it.",
  },
  blames: true,
  names: { command: "systemctl restart" },
})
const badManifest = defineCause("review/bad-manifest", {
  text: "The kubelet on {{host}} rejects {{path}}: {{error}}",
  blames: true,
})
const unwatched = defineCause("review/unwatched", {
  text: {
    default: "The kubelet on {{host}} does not read {{path}}. It runs the manifests in {{folder}}, its staticPodPath.",
    system: "{{name}} on {{host}} stays stopped while its manifest is at {{path}}, outside {{folder}}.",
  },
  blames: true,
  names: { value: "path" },
})
const stillRead = defineCause("review/still-read", {
  text: "The kubelet on {{host}} also reads {{path}}. It runs the manifests in that directory whatever their extension, so keep copies elsewhere.",
  blames: true,
})

interface Edit {
  readonly host: Host
  readonly path: string
  readonly at: number
}

const errorMax = 300
/** Containers write below these directories all the time. */
const volumeFolders = /^\/var\/(lib\/kubelet\/pods|log)\//

export function reviewMachine(host: Host, since: Micros, epochMicros: number): readonly Reason[] {
  const prefix = `${ownershipRoot}/`
  return Array.from(host.disk.view.entries(prefix, prefixEnd(prefix)), ([key, inode]): Edit => ({
    host,
    path: key.slice(ownershipRoot.length),
    at: ((inode as Inode).modifiedAt ?? 0) - epochMicros,
  }))
    .filter(({ path, at }) => at > since && !volumeFolders.test(path))
    .flatMap((edit) => [...notRestarted(edit), ...manifestProblems(edit)])
}

const remark = (cause: Cause, { host: { spec }, path }: Edit, about: Values = {}): Reason =>
  cause({ host: spec.name, path, ...about }, `hosts/${spec.name}`)

function podIn(host: Host, path: string): JsonObject | undefined {
  const content = host.disk.view.get(path)
  const manifest = typeof content === "string" && content.includes("kind") ? readMapping(content) : undefined
  return manifest?.ok && manifest.value["kind"] === "Pod" ? manifest.value : undefined
}

function staticPodsOn(host: Host): readonly JsonObject[] {
  const prefix = `${watchedFolder(diskReaderOf(host))}/`
  return host.disk.view
    .keys(prefix, prefixEnd(prefix))
    .map((path) => podIn(host, path))
    .filter((pod) => pod !== undefined)
}

const flagsOf = (pod: JsonObject): readonly string[] => valuesNamed(pod, "command", "args").map(text)
const unitOf = (path: string): string | undefined =>
  /\/systemd\/system\/([\w-]+)\.service($|\.d\/.*\.conf$)/.exec(path)?.[1]

const kubeletFiles =
  /^\/(var\/lib\/kubelet\/(config\.yaml|kubeadm-flags\.env)|etc\/(default\/kubelet|kubernetes\/kubelet\.conf))$/

/** The program that reads a file once, when it starts. */
function readerOf({ host, path }: Edit): string | undefined {
  if (kubeletFiles.test(path)) return "kubelet"
  if (path === containerdConfigPath) return "containerd"
  const flags = path.endsWith("ml") ? staticPodsOn(host).flatMap(flagsOf) : []
  const reloadsKeys = flags.some((flag) => /-automatic-reload(=true)?$/.test(flag))
  const isOfApiServer =
    flags.includes(`--audit-policy-file=${path}`) ||
    (flags.includes(`--encryption-provider-config=${path}`) && !reloadsKeys)
  return isOfApiServer ? "kube-apiserver" : unitOf(path)
}

function notRestarted(edit: Edit): readonly Reason[] {
  const program = readerOf(edit)
  const process = edit.host.actors.find((actor) => actor?.name === program && actor?.condition === "running")
  if (!process || process.since >= edit.at) return []
  return [
    remark(awaitsRestart, edit, {
      program: process.name,
      context: program === "kube-apiserver" ? "static" : "",
    }),
  ]
}

function manifestProblems(edit: Edit): readonly Reason[] {
  const { host, path } = edit
  const folder = watchedFolder(diskReaderOf(host))
  const isWatched = path.replace(/\/[^./][^/]*$/, "") === folder
  const error = host.disk.view.get(exitErrorKey(path)) as ExitError | undefined
  if (error) return [remark(badManifest, edit, { error: error.message.replace(`${path}: `, "").slice(0, errorMax) })]
  const pod = podIn(host, path)
  if (!pod) return []
  if (!isWatched) {
    const isBackup = staticPodsOn(host).some((each) => nameOf(each) === nameOf(pod))
    const hasOriginal = host.disk.view.get(`${folder}/${nameOf(pod)}.yaml`) !== undefined
    const context = textAt(pod, "metadata", "namespace") === "kube-system" ? "system" : ""
    return isBackup || hasOriginal ? [] : [remark(unwatched, edit, { folder, name: nameOf(pod), context })]
  }
  return /\.(ya?ml|json)$/.test(path) ? [] : [remark(stillRead, edit)]
}
