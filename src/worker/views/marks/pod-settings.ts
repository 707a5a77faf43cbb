// The values that a Pod's running containers got from ConfigMaps and Secrets, compared with what those hold now.
import type { Pod, Volume } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { derived } from "../../../core/base/memo.ts"
import type { Host } from "../../../core/sim/host.ts"
import { dataOf } from "../../../kubernetes/kubelet/volumes/contents.ts"
import { normalizePath } from "../../../machine/containers/files/filesystem.ts"
import type { Mount } from "../../../machine/containers/files/mounts.ts"
import { isTree, type Files } from "../../../machine/containers/files/tree.ts"
import type { Listed, MarkScope, SettingMark } from "../../protocol/marks.ts"
import type { ObjectTracker } from "../object-changes.ts"
import { abbreviated, type RunningContainer } from "./containers.ts"

const settingsMax = 3
const keysMax = 2

/** A ConfigMap or Secret as it is now. `data` is undefined if it has been deleted. */
interface Source {
  readonly isSecret: boolean
  readonly data: ReadonlyMap<string, string> | undefined
}

type SourceReader = (configMap: string | undefined, secret: string | undefined) => Source | undefined

/** A variable or a file, and the key that a new container would get it from. */
interface Origin {
  readonly name: string
  readonly source: Source
  readonly key: string
}

const entriesOf = derived((object: ApiObject): ReadonlyMap<string, string> => new Map(Object.entries(dataOf(object))))

/** The start of a ConfigMap's data, for its own card: "banner: Winter sale". */
export function configMapSummary(configMap: ApiObject): string {
  const entries = [...entriesOf(configMap)]
  const shown = entries.slice(0, keysMax).map(([key, value]) => `${abbreviated(key)}: ${abbreviated(value)}`)
  return [...shown, ...(entries.length > keysMax ? ["…"] : [])].join(" · ")
}

/** Outdated values come first, if there are too many to list. */
export function podSettings(
  pod: Pod,
  containers: readonly RunningContainer[],
  { host, objects }: { readonly host: Host; readonly objects: ObjectTracker },
  scope: MarkScope,
): Listed<SettingMark> | undefined {
  const read: SourceReader = (configMap, secret) => {
    if ((configMap ?? secret) === undefined) return undefined
    const isSecret = configMap === undefined
    const key = `${isSecret ? "secrets" : "configmaps"}/${pod.metadata.namespace}/${configMap ?? secret}`
    const object = objects.all.get(key) as ApiObject | undefined
    return { isSecret, data: object && entriesOf(object) }
  }
  const all = containers.flatMap((each) => [...variablesOf(each, read), ...mountedKeysOf(pod, each, host, read)])
  const distinct = [...new Map(all.map((mark) => [JSON.stringify(mark), mark])).values()]
  const listed = distinct.filter(({ isOutdated }) => isOutdated || scope === "all")
  if (listed.length <= settingsMax) return listed.length > 0 ? { shown: listed, omitted: 0 } : undefined
  const outdatedFirst = listed.toSorted((a, b) => Number(b.isOutdated) - Number(a.isOutdated))
  return { shown: outdatedFirst.slice(0, settingsMax), omitted: listed.length - settingsMax }
}

/**
 * `mayBeFromSecret` says that a Secret could have supplied this name when the container started. Unless the value is the
 * ConfigMap's current one, it is then kept secret too.
 */
function markOf(
  type: SettingMark["type"],
  { name, source, key }: Origin,
  actual: string | undefined,
  mayBeFromSecret: boolean,
): readonly SettingMark[] {
  const current = source.data?.get(key)
  if (actual === undefined && current === undefined) return []
  const mark = { type, name: abbreviated(name), isOutdated: actual !== current }
  if (actual === undefined) return [{ ...mark, content: { type: "absent" } }]
  const isSecret = source.isSecret || (mayBeFromSecret && mark.isOutdated)
  return [{ ...mark, content: isSecret ? { type: "secret" } : { type: "text", text: abbreviated(actual) } }]
}

/** Of several definitions of one variable, the last wins. */
function variablesOf({ spec, env }: RunningContainer, read: SourceReader): readonly SettingMark[] {
  const { envFrom = [], env: definitions = [] } = spec
  const origins = new Map<string, Origin>()
  for (const { prefix = "", configMapRef, secretRef } of envFrom) {
    const source = read(configMapRef?.name, secretRef?.name)
    if (!source?.data) continue
    for (const key of source.data.keys()) origins.set(prefix + key, { name: prefix + key, source, key })
  }
  for (const { name, valueFrom: { configMapKeyRef, secretKeyRef } = {} } of definitions) {
    const source = read(configMapKeyRef?.name, secretKeyRef?.name)
    const { key = "", optional = false } = configMapKeyRef ?? secretKeyRef ?? {}
    if (!source) origins.delete(name)
    else if (!optional || source.data?.has(key) || !origins.has(name)) origins.set(name, { name, source, key })
  }
  const mayBeFromSecret = (name: string): boolean =>
    envFrom.some(({ secretRef }) => secretRef) ||
    definitions.some((each) => each.name === name && !each.valueFrom?.configMapKeyRef)
  return [...origins.values()].flatMap((origin) => {
    const actual = Object.hasOwn(env, origin.name) ? env[origin.name] : undefined
    return markOf("variable", origin, actual, mayBeFromSecret(origin.name))
  })
}

/** Admission adds this volume to nearly every Pod. */
const tokenVolume = /^kube-api-access-/

function mountedKeysOf(
  pod: Pod,
  { spec, mounts }: RunningContainer,
  host: Host,
  read: SourceReader,
): readonly SettingMark[] {
  return (spec.volumeMounts ?? []).flatMap(({ name, mountPath, subPath = "", subPathExpr }) => {
    const volume = tokenVolume.test(name) || subPathExpr ? undefined : pod.spec.volumes?.find((v) => v.name === name)
    const mount = volume && mounts.find(({ path }) => path === normalizePath(mountPath))
    const files = mount && filesOf(mount, host)
    if (!volume || !mount || !files) return []
    const hasSecret = (volume.projected?.sources ?? []).some(({ configMap }) => !configMap)
    const root = normalizePath(`/${subPath}`).replace(/\/$/, "")
    return originsIn(volume, read).flatMap((origin) => {
      const path = normalizePath(`/${origin.name}`)
      if (path !== root && !path.startsWith(`${root}/`)) return []
      const inside = path.slice(root.length + 1)
      const actual = Object.hasOwn(files, inside) ? files[inside]?.text : undefined
      return markOf("file", { ...origin, name: normalizePath(`${mount.path}/${inside}`) }, actual, hasSecret)
    })
  })
}

/** The files of a volume that the kubelet writes. With `subPath`, they are those of when the container started. */
function filesOf(mount: Mount, host: Host): Files | undefined {
  if (mount.type !== "tree") return mount.type === "files" ? mount.files : undefined
  const tree = host.disk.view.get(mount.from)
  return isTree(tree) ? tree.files : undefined
}

/** Each is named by its path in the volume. */
function originsIn(volume: Volume, read: SourceReader): readonly Origin[] {
  const secret = volume.secret && { ...volume.secret, name: volume.secret.secretName ?? "" }
  const projections = volume.projected?.sources ?? [{ configMap: volume.configMap, secret }]
  const origins = projections.flatMap((projection) => {
    const source = read(projection.configMap?.name, projection.secret?.name)
    if (!source) return []
    const { items = [] } = projection.configMap ?? projection.secret ?? {}
    const paths = items.length > 0 ? items : [...(source.data?.keys() ?? [])].map((key) => ({ key, path: key }))
    return paths.map(({ key, path }) => ({ name: path, source, key }))
  })
  return [...new Map(origins.map((origin) => [origin.name, origin])).values()]
}
