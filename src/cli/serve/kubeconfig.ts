import { existsSync, lstatSync, readFileSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs"
import { dirname } from "node:path"
import { isMap, isSeq, parseDocument, type Document, type YAMLMap } from "yaml"
import { toYaml } from "../../core/api/yaml-writer.ts"
import { base64 } from "../../core/base/base64.ts"
import { decodeText } from "../../core/base/decode-text.ts"

/** What a client needs to connect as the administrator. */
export interface Access {
  readonly port: number
  /** The CA certificate, as PEM. */
  readonly authority: string
  readonly token: string
}

/** The kubeconfig cannot be written without losing what it holds. */
export class KubeconfigError extends Error {}

const marker = "# Written by orrery serve."
const clusterName = "orrery"
const userName = "kubernetes-admin"
const contextName = `${userName}@${clusterName}`

function generatedText({ port, authority, token }: Access): string {
  return `${marker} It holds while that cluster runs.
apiVersion: v1
kind: Config
clusters:
- name: ${clusterName}
  cluster:
    server: https://127.0.0.1:${port}
    certificate-authority-data: ${base64(authority)}
users:
- name: ${userName}
  user:
    token: ${toYaml(token).trimEnd()}
contexts:
- name: ${contextName}
  context:
    cluster: ${clusterName}
    user: ${userName}
current-context: ${contextName}
`
}

/** Whether the text holds nothing of the user's: it is empty, or exactly what some run of `serve` generated. */
function isDisposable(text: string): boolean {
  const outline = (each: string): string => each.replaceAll(/(127\.0\.0\.1:|-data: |token: )\S*/g, "$1")
  return text.trim() === "" || outline(text) === outline(generatedText({ port: 0, authority: "", token: "" }))
}

const read = (path: string): string => (existsSync(path) ? decodeText(readFileSync(path)) : "")

function entriesOf(config: Document, section: string): readonly YAMLMap[] {
  const list = config.get(section)
  return isSeq(list) ? list.items.filter((item) => isMap(item)) : []
}

const entryOf = (config: Document, section: string, name: string): YAMLMap | undefined =>
  entriesOf(config, section).find((entry) => entry.get("name") === name)

/** Parses a kubeconfig that `serve` wrote and the user changed. `kubectl config` drops comments, the marker included. */
function parseOwn(path: string, text: string): Document {
  const config = parseDocument(text)
  const server = String(entryOf(config, "clusters", clusterName)?.getIn(["cluster", "server"]))
  if (!text.startsWith(marker) && !/^https:\/\/(127\.0\.0\.1|localhost):/.test(server))
    throw new KubeconfigError(
      `${path} exists and was not written by orrery serve. Choose another file with --kubeconfig.`,
    )
  if (config.errors.length > 0 || !isMap(config.contents)) {
    const line = config.errors[0]?.linePos?.[0].line ?? 1
    throw new KubeconfigError(`${path}:${line}: invalid kubeconfig. Fix it, or choose another file with --kubeconfig.`)
  }
  return config
}

/** Sets fields of a named cluster, user or context, adding the entry if it is missing. Other fields are kept. */
function setEntry(config: Document, kind: string, name: string, fields: Readonly<Record<string, string>>): void {
  const section = `${kind}s`
  const entry = entryOf(config, section, name)
  if (!entry) {
    if (!isSeq(config.get(section))) config.set(section, config.createNode([]))
    config.addIn([section], config.createNode({ name, [kind]: fields }))
    return
  }
  if (!isMap(entry.get(kind))) entry.set(kind, config.createNode({}))
  for (const [field, value] of Object.entries(fields)) entry.setIn([kind, field], value)
}

function updatedText(config: Document, { port, authority, token }: Access): string {
  // kubeadm gives its administrator the same name, and another cluster's credentials must survive.
  const nameIsTaken = entriesOf(config, "contexts").some(
    (entry) => entry.getIn(["context", "user"]) === userName && entry.getIn(["context", "cluster"]) !== clusterName,
  )
  const user = nameIsTaken ? "orrery-admin" : userName
  setEntry(config, "cluster", clusterName, {
    server: `https://127.0.0.1:${port}`,
    "certificate-authority-data": base64(authority),
  })
  setEntry(config, "user", user, { token })
  setEntry(config, "context", contextName, { cluster: clusterName, user })
  if (!config.get("current-context")) config.set("current-context", contextName)
  return config.toString({ indentSeq: false, lineWidth: 0 })
}

/** Throws unless {@link writeKubeconfig} may write to this path. */
export function checkKubeconfig(path: string): void {
  if (!existsSync(dirname(path)))
    throw new KubeconfigError(`cannot write the kubeconfig: the directory ${dirname(path)} does not exist`)
  // A device such as /dev/null reads as an empty file, and would be deleted like one.
  if (existsSync(path) && !statSync(path).isFile())
    throw new KubeconfigError(`${path} is not a regular file. Choose another file with --kubeconfig.`)
  const text = read(path)
  if (!isDisposable(text)) parseOwn(path, text)
}

/** Removes a generated kubeconfig. A symbolic link is the user's, so its target is emptied instead. */
function discard(path: string): void {
  if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) writeFileSync(path, "")
  else rmSync(path, { force: true })
}

/** Removes an unedited file left by an earlier run, because scripts wait for the file to appear. */
export function clearKubeconfig(path: string): void {
  if (isDisposable(read(path))) discard(path)
}

/** Writes the kubeconfig atomically, readable only by its owner. Entries and comments that the user added are kept. */
export function writeKubeconfig(path: string, access: Access): void {
  const before = read(path)
  const text = isDisposable(before) ? generatedText(access) : updatedText(parseOwn(path, before), access)
  const target = existsSync(path) ? realpathSync(path) : path
  const draft = `${target}.${process.pid}.tmp`
  writeFileSync(draft, text, { mode: 0o600 })
  renameSync(draft, target)
}

/** Removes the file at shutdown, unless the user or another server has changed it. */
export function removeKubeconfig(path: string, access: Access): void {
  try {
    if (read(path) === generatedText(access)) discard(path)
  } catch {
    // A leftover file is harmless and must not prevent the shutdown.
  }
}
