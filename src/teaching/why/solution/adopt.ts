// The commands that put changes into effect in a copy of the learner's cluster.
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { nameOf, text, textAt } from "../../../core/base/json-path.ts"
import { singleQuoted } from "../../../machine/shell/quote.ts"
import type { StoredObjects } from "../../../world/changes/objects.ts"
import { isManaged, namespaceOf } from "../../../world/scenarios/preserve/inventory.ts"
import type { ShellCommand } from "../../../world/scenarios/script/fields.ts"
import type { FileSubject, ObjectSubject, Subject } from "./subjects.ts"

/** The learner may have switched to another user, so the copy has the first kubeconfig here. */
export const adminConfigPath = "/tmp/.admin.conf"
const kubectl = `kubectl --kubeconfig=${adminConfigPath}`

export interface Surroundings {
  readonly objects: StoredObjects
  /** The steps of the model solution that read files on the laptop, such as a build. */
  readonly fileReaders: readonly ShellCommand[]
}

/** Writes each subject's new version, and restarts what reads it. */
export function commandsToAdopt(
  versions: ReadonlyMap<Subject, Json | undefined>,
  { objects, fileReaders }: Surroundings,
): readonly ShellCommand[] {
  const files = [...versions.keys()].filter((subject) => subject.type === "file")
  const written = [...versions.keys()]
    .filter((subject) => subject.type === "object")
    .toSorted((a, b) => stageOf(a) - stageOf(b))
  // A reboot makes every program read its files. The kubelet watches the manifests of static Pods.
  const rebooted = files.filter(({ machine, path }) => machine !== "laptop" && !path.includes("/manifests/"))
  return [
    ...files.map((file) => writeFile(file, versions.get(file))),
    ...(files.some(({ machine }) => machine === "laptop") ? fileReaders : []),
    ...written.flatMap((subject) => writeObject(subject, versions.get(subject))),
    ...[...new Set(written.flatMap((subject) => restartsFor(subject, objects)))].map((line) => ({ line })),
    ...[...new Set(rebooted.map(({ machine }) => machine))].map((node) => ({ node, line: "sync; reboot" })),
    ...(files.some(({ machine }) => machine !== "laptop") ? [{ line: "sleep 45" }] : []),
  ]
}

function writeFile({ machine, path }: FileSubject, content: Json | undefined): ShellCommand {
  const where = machine === "laptop" ? {} : { node: machine }
  if (content === undefined) return { ...where, line: `rm ${singleQuoted(path)}` }
  const stdin = typeof content === "string" ? content : `${JSON.stringify(content, null, 2)}\n`
  const directory = path.slice(0, path.lastIndexOf("/") + 1)
  return { ...where, line: `mkdir -p ${singleQuoted(directory)}; cat > ${singleQuoted(path)}`, stdin }
}

/** An object is written after those that it needs. */
function stageOf({ own, model = own }: ObjectSubject): number {
  const kind = textAt(model, "kind")
  if (/^(Namespace|CustomResourceDefinition)$/.test(kind)) return 0
  return /^(Pod|Job|Deployment|StatefulSet|DaemonSet)$/.test(kind) ? 2 : 1
}

const identityOf = (object: JsonObject): string => [textAt(object, "kind"), namespaceOf(object), nameOf(object)].join()

function writeObject({ own }: ObjectSubject, version: Json | undefined): readonly ShellCommand[] {
  const run = (verb: string, object: JsonObject): ShellCommand => ({
    line: `${kubectl} ${verb} -f -`,
    stdin: JSON.stringify(object),
  })
  const remove = (object: JsonObject): ShellCommand => run("delete --grace-period=1 --timeout=10s", object)
  if (!isObject(version)) return own ? [remove(own)] : []
  const create = run("create", withoutGenerated(version))
  if (!own) return [create]
  if (identityOf(own) !== identityOf(version) || /^(Pod|Job)$/.test(textAt(own, "kind"))) return [remove(own), create]
  // Some fields cannot be changed. A claim that is in use is kept by a finalizer.
  const [replaced, created] = ["-f /tmp/.replaced.json", "-f /tmp/.created.json"]
  const recreate = [
    `delete --wait=false ${replaced}`,
    `patch ${replaced} --type=merge -p '{"metadata":{"finalizers":null}}'`,
    `create ${created}`,
  ].map((verb) => `${kubectl} ${verb}`)
  return [
    { line: "cat > /tmp/.replaced.json", stdin: JSON.stringify(version) },
    { line: "cat > /tmp/.created.json", stdin: create.stdin ?? "" },
    { line: `${kubectl} replace ${replaced} || { ${recreate.join("; ")}; }` },
  ]
}

/** What the cluster has added to an object, and would refuse or misread in a new one. */
function withoutGenerated(object: JsonObject): JsonObject {
  const kind = textAt(object, "kind")
  const isGenerated = (key: string, value: Json): boolean =>
    /controller-uid$|^(pv|volume)\.(beta\.)?kubernetes\.io\/|^clusterIPs$/.test(key) ||
    (key === "clusterIP" && value !== "None") ||
    (kind === "Pod" && /^(nodeName|priority|ephemeralContainers)$/.test(key)) ||
    (kind === "Job" && /^selector$|job-name$/.test(key)) ||
    (key === "volumeName" && text(value).startsWith("pvc-"))
  return JSON.parse(JSON.stringify(object), (key, value: Json) =>
    isGenerated(key, value) ? undefined : value,
  ) as JsonObject
}

/** A Pod reads these only when it is created. */
function restartsFor({ own, model = own }: ObjectSubject, objects: StoredObjects): readonly string[] {
  const source = own ?? model
  if (!source || !/^(ConfigMap|Secret|ServiceAccount|LimitRange|PersistentVolumeClaim)$/.test(textAt(source, "kind")))
    return []
  const isAffected = (workload: JsonObject): boolean =>
    /^(Deployment|StatefulSet|DaemonSet)$/.test(textAt(workload, "kind")) &&
    !isManaged(workload) &&
    namespaceOf(workload) === namespaceOf(source) &&
    (source["kind"] === "LimitRange" || JSON.stringify(workload["spec"]).includes(`"${nameOf(source)}"`))
  return [...objects.values()]
    .filter(isAffected)
    .map((each) => `${kubectl} -n ${namespaceOf(each)} rollout restart ${textAt(each, "kind")}/${nameOf(each)}`)
}
