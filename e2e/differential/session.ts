// The recording of one seed: its commands, and what the reference did.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { gunzipSync, gzipSync } from "node:zlib"
import { textAt } from "../../src/core/base/json-path.ts"
import type { JsonObject } from "../../src/core/base/json.ts"

export interface Command {
  /** The arguments of kubectl. */
  readonly argv: readonly string[]
  readonly stdin?: string
}

export interface Result {
  readonly exit: number | "timeout"
  /** Standard error, then standard output. */
  readonly text: string
  /** Standard output alone. Not every recording has it. */
  readonly stdout?: string
}

export interface Step extends Command, Result {
  /** When the command began, counted from the first one. Not every recording has it. */
  readonly atMs?: number
  /** How long the cluster was given to come to rest. */
  readonly restMs: number
  /** By UID, the objects that had changed when the cluster came to rest. Null means deleted. */
  readonly changes: Readonly<Record<string, JsonObject | null>>
}

export interface Session {
  readonly seed: number
  readonly steps: readonly Step[]
}

/** The resources whose objects are compared, by API path. */
export const resources: Readonly<Record<string, readonly string[]>> = {
  "/api/v1": [
    "pods",
    "services",
    "endpoints",
    "configmaps",
    "secrets",
    "resourcequotas",
    "limitranges",
    "serviceaccounts",
    "persistentvolumeclaims",
    "persistentvolumes",
    "nodes",
  ],
  "/apis/apps/v1": ["deployments", "replicasets", "statefulsets", "daemonsets", "controllerrevisions"],
  "/apis/batch/v1": ["jobs", "cronjobs"],
  "/apis/policy/v1": ["poddisruptionbudgets"],
  "/apis/networking.k8s.io/v1": ["ingresses"],
  "/apis/storage.k8s.io/v1": ["storageclasses"],
  "/apis/rbac.authorization.k8s.io/v1": ["roles", "rolebindings", "clusterroles", "clusterrolebindings"],
}

export const commandTimeoutSeconds = 45

export const namespaceOf = (seed: number): string => `seed${seed}`

/** The namespace of the session that made an object. A cluster-scoped object has it at the start of its name. */
export const ownerOf = (object: JsonObject): string =>
  textAt(object, "metadata", "namespace") || textAt(object, "metadata", "name").replace(/-.*/, "")

/** Every session also sees the worker Nodes, whose names begin with "node". */
export const isVisibleIn = (namespace: string, object: JsonObject): boolean =>
  [namespace, "node"].includes(ownerOf(object))

/** `kubectl config` edits this file, which no other command reads. */
export const scratchKubeconfig = {
  name: "lab.conf",
  text: `apiVersion: v1
kind: Config
current-context: lab
clusters: [{name: lab, cluster: {server: "https://lab.invalid"}}]
users: [{name: lab, user: {token: abc}}]
contexts: [{name: lab, context: {cluster: lab, user: lab}}]
`,
}

export function writeSession(folder: string, session: Session): void {
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, `${session.seed}.json.gz`), gzipSync(JSON.stringify(session), { level: 9 }))
}

export const readSession = (folder: string, seed: number): Session =>
  JSON.parse(gunzipSync(readFileSync(join(folder, `${seed}.json.gz`))).toString()) as Session

export const seedsIn = (folder: string): readonly number[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith(".json.gz"))
    .map((name) => Number.parseInt(name))
    .toSorted((a, b) => a - b)
