import { deepFreeze } from "../../../core/base/freeze.ts"
import { fingerprint } from "../../../core/base/hash.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { formatTime, instantAt, type Instant } from "../../../core/base/instant.ts"
import { pod as podKind } from "../../../core/api/kinds/core/pod/pod.ts"
import { qosClassOf } from "../../../core/api/kinds/core/pod/qos.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { decodeObject } from "../../../core/api/schema/decode.ts"
import { validateObject } from "../../../core/api/strategy.ts"
import { fieldErrorText } from "../../../core/api/field-error.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import { readMapping } from "../../../machine/config/config-file.ts"
import { structured } from "../../../machine/config/klog.ts"
import { log } from "../journal.ts"
import { readThroughLinks } from "../../../machine/shell/links.ts"
import { noticeOf, nothing, type Body, type Context, type Disk } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { syncMirror } from "./mirror-pods.ts"
import { putWorker, type Worker } from "../pod-workers/state.ts"
import { hashAnnotation, nameOf, seenAnnotation, sourceAnnotation, staticWorker } from "./annotations.ts"
import { terminatePod, forgetPod, scheduleSync } from "../pleg/pleg.ts"
import { noteError } from "../../../machine/containers/programs/startup.ts"

/** kubeadm's staticPodPath. The kubelet runs each file in it as a Pod, with or without an API server. */
export const manifestsFolder = "/etc/kubernetes/manifests"

const folderOf = ({ config }: KubeletState): string => config.staticPodPath ?? manifestsFolder

const watchedKey = "kubelet/staticPodPath"

/** The directory that the kubelet watches for manifests. */
export const watchedFolder = (disk: Pick<Disk, "read">): string =>
  (disk.read(watchedKey) as string | undefined) ?? manifestsFolder

/**
 * Starts watching the manifest directory, as inotify does. The real kubelet also rescans it every 20 s. That is not
 * simulated, because the watch sees every write in the directory. A change to the target of a symbolic link is seen
 * only with the next such write.
 */
export function openManifests(state: KubeletState, context: Context): void {
  const folder = folderOf(state)
  if (folder === "") return
  if (folder !== watchedFolder(context.disk)) context.disk.write(watchedKey, folder)
  context.bind(noticeOf(folder))
  readManifests(state, context)
}

/** Handles an event about static Pods. Returns false for any other event. */
export function onStaticBody(state: KubeletState, context: Context, body: Body): boolean {
  if (body.type === "file/changed") readManifests(state, context)
  else if (body.type === "static/settle") syncStaticPod(state, context, body.key)
  else return false
  return true
}

/** Reads all manifests, and syncs the static Pods that were added, changed or removed. */
function readManifests(state: KubeletState, context: Context): void {
  const { statics } = state.pods
  const found = new Map<string, Pod>()
  const folder = folderOf(state)
  const readEntry = (path: string): string | undefined => {
    const entry = context.disk.read(path)
    return typeof entry === "string" ? entry : undefined
  }
  for (const [file] of context.disk.entries(`${folder}/`, `${folder}0`)) {
    const text = readThroughLinks(readEntry, file)
    // The kubelet skips subdirectories, and names that begin with a dot.
    const isSkipped = /^\.|\//.test(file.slice(folder.length + 1))
    // Ignore empty files, because a shell redirection empties a file before it writes the new content.
    if (!text || isSkipped) continue
    const pod = staticPod(text, file, context)
    noteError({ disk: context.disk, name: file }, pod.ok ? undefined : pod.error)
    if (pod.ok) found.set(nameOf(pod.value), pod.value)
    else log(context, "E", structured("file.go:187", "Could not process manifest file", { err: pod.error, path: file }))
  }
  const changed = [...new Set([...statics.keys(), ...found.keys()])].filter(
    (key) => statics.get(key)?.metadata.uid !== found.get(key)?.metadata.uid,
  )
  for (const key of changed) {
    const pod = found.get(key)
    if (pod) statics.set(key, pod)
    else statics.delete(key)
    syncStaticPod(state, context, key)
  }
}

/**
 * Parses a manifest into a static Pod. The node's name is appended to its name, and its uid is a hash of the manifest.
 * Returns an error if the text cannot be parsed or fails API validation. Upstream: tryDecodeSinglePod and applyDefaults
 * of the file source.
 */
function staticPod(text: string, file: string, context: Context): Result<Pod> {
  const unreadable = (error: string): Result<Pod> =>
    refusal(`${file}: couldn't parse as pod(${error}), please check config file`)
  const read = readMapping(text)
  if (!read.ok) return unreadable(read.error)
  const manifest = read.value
  const [kind, version] = [textAt(manifest, "kind"), textAt(manifest, "apiVersion")]
  if (kind === "") return unreadable(`Object 'Kind' is missing in '${text}'`)
  if (kind !== podKind.kind || version !== "v1")
    return unreadable(
      `no kind ${goQuote(kind)} is registered for version ${goQuote(version)} in scheme "pkg/api/legacyscheme/scheme.go:30"`,
    )
  const decoded = decodeObject(podKind.schema, manifest)
  if (!decoded.ok) return unreadable(decoded.error)
  const now = instantAt(context.epochMicros as Instant, context.now)
  const draft = decoded.value.value as Pod
  const uid = fingerprint(`${context.hostName}\n${file}\n${JSON.stringify(manifest)}`, 2)
  const { metadata, spec } = draft
  const annotations = {
    ...metadata.annotations,
    [hashAnnotation]: uid,
    [seenAnnotation]: formatTime(now),
    [sourceAnnotation]: "file",
  }
  const namespace = metadata.namespace ?? "default"
  draft.metadata = {
    ...metadata,
    name: `${metadata.name}-${context.hostName}`,
    namespace,
    uid,
    annotations,
    generation: 1,
  } as Pod["metadata"]
  draft.spec = {
    ...spec,
    nodeName: context.hostName,
    tolerations: [...(spec.tolerations ?? []), { effect: "NoExecute", operator: "Exists" }],
  }
  podKind.defaults(draft)
  const errors = validateObject(podKind, draft, undefined, { subresource: "", now })
  if (errors.length > 0) return refusal(`invalid pod: [${errors.map(fieldErrorText).join(" ")}]`)
  draft.status = { phase: "Pending", qosClass: qosClassOf(draft.spec) }
  return success(deepFreeze(draft))
}

/**
 * Syncs a static Pod and its mirror. A Pod whose manifest was removed or changed is terminated, and its replacement
 * starts only once it is completely gone.
 */
function syncStaticPod(state: KubeletState, context: Context, key: string): void {
  const { pods } = state
  const desired = pods.statics.get(key)
  const worker = staticWorker(pods, key)
  if (worker && worker.uid !== desired?.metadata.uid) end(state, context, worker)
  else if (!worker && desired) begin(state, context, desired)
  syncMirror(state, context, key)
}

function begin(state: KubeletState, context: Context, pod: Pod): void {
  const worker: Worker = {
    uid: pod.metadata.uid ?? "",
    pod,
    stage: "sync",
    flow: 0,
    syncQueued: false,
    cause: nothing,
    turnedAt: undefined,
    inspected: false,
    deleted: false,
  }
  scheduleSync(state, context, putWorker(state.pods, worker))
}

function end(state: KubeletState, context: Context, worker: Worker): void {
  const next = putWorker(state.pods, worker, { deleted: true })
  if (next.stage === "over") forgetPod(state, context, next)
  else terminatePod(state, context, next)
}
