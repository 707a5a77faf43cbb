import type { Kind, Verb } from "../kind.ts"
import { apiVersionOf, type GroupVersionKind } from "../meta.ts"
import { collectionPath } from "../path.ts"
import { nameOfKind, schemaName } from "./names.ts"

type Type = "string" | "integer" | "boolean"
type Parameters = Readonly<Record<string, Type>>

/** A verb as OpenAPI documents describe it, with its query parameters. */
interface Action {
  readonly method: "get" | "post" | "put" | "patch" | "delete"
  readonly action: "get" | "list" | "post" | "put" | "patch" | "delete" | "deletecollection"
  /** The prefix of the operation id, as in "createAppsV1NamespacedDeployment". */
  readonly word: string
  readonly codes: readonly number[]
  readonly query: Parameters
}

const writing: Parameters = { dryRun: "string", fieldManager: "string", fieldValidation: "string" }
const deleting: Parameters = {
  dryRun: "string",
  gracePeriodSeconds: "integer",
  orphanDependents: "boolean",
  propagationPolicy: "string",
}
const selecting: Parameters = {
  continue: "string",
  fieldSelector: "string",
  labelSelector: "string",
  limit: "integer",
  resourceVersion: "string",
  resourceVersionMatch: "string",
  sendInitialEvents: "boolean",
  timeoutSeconds: "integer",
}

const actions: Readonly<Record<Exclude<Verb, "watch">, Action>> = {
  get: { method: "get", action: "get", word: "read", codes: [200], query: {} },
  list: {
    method: "get",
    action: "list",
    word: "list",
    codes: [200],
    query: { allowWatchBookmarks: "boolean", ...selecting, watch: "boolean" },
  },
  create: { method: "post", action: "post", word: "create", codes: [200, 201, 202], query: writing },
  update: { method: "put", action: "put", word: "replace", codes: [200, 201], query: writing },
  patch: {
    method: "patch",
    action: "patch",
    word: "patch",
    codes: [200, 201],
    query: { ...writing, force: "boolean" },
  },
  delete: { method: "delete", action: "delete", word: "delete", codes: [200, 202], query: deleting },
  deletecollection: {
    method: "delete",
    action: "deletecollection",
    word: "deleteCollection",
    codes: [200],
    query: { ...deleting, ...selecting },
  },
}

const ofCollections: readonly string[] = ["list", "create", "deletecollection"]
const ofObjects: readonly string[] = ["get", "update", "patch", "delete"]

/**
 * The kind that each of these subresources uses, which is usually not its parent's. `only` is set if the subresource
 * supports a single verb.
 */
const otherKinds: Readonly<Record<string, GroupVersionKind & { readonly only?: Verb }>> = {
  scale: { group: "autoscaling", version: "v1", kind: "Scale" },
  binding: { group: "", version: "v1", kind: "Binding", only: "create" },
  eviction: { group: "policy", version: "v1", kind: "Eviction", only: "create" },
  token: { group: "authentication.k8s.io", version: "v1", kind: "TokenRequest", only: "create" },
  finalize: { group: "", version: "v1", kind: "Namespace", only: "update" },
}

/** Subresources that return a stream instead of an object. */
const streams: readonly string[] = ["log", "exec", "attach", "portforward", "proxy"]

/** One path of a document, with its operations. `names` are its path parameters. */
export interface Route {
  readonly path: string
  readonly names: readonly string[]
  readonly operations: readonly Operation[]
}

export interface Operation extends Omit<Action, "query"> {
  readonly query: readonly { readonly name: string; readonly type: Type }[]
  readonly id: string
  readonly description: string
  /** The OpenAPI tag of the group version, such as "apps_v1". */
  readonly tag: string
  readonly about: GroupVersionKind
  /** Schemas of the request body and the response, or undefined if there is none. */
  readonly body: string | undefined
  readonly response: string | undefined
}

/** The paths at which a kind is served, with their operations. The deprecated `/watch/` paths are omitted. */
export function routesOf(kind: Kind): readonly Route[] {
  const home = collectionPath(kind, kind.namespaced ? "{namespace}" : undefined)
  const names = kind.namespaced ? ["namespace"] : []
  const routes: Route[] = [
    {
      path: home,
      names,
      operations: kind.verbs
        .filter((verb) => ofCollections.includes(verb))
        .map((verb) => operation(kind, verb as keyof typeof actions, "")),
    },
    {
      path: `${home}/{name}`,
      names: ["name", ...names],
      operations: kind.verbs
        .filter((verb) => ofObjects.includes(verb))
        .map((verb) => operation(kind, verb as keyof typeof actions, "")),
    },
    ...kind.subresources.map((subresource) => ({
      path: `${home}/{name}/${subresource}`,
      names: ["name", ...names],
      operations: subresourceOperations(kind, subresource),
    })),
  ]
  if (kind.namespaced && kind.verbs.includes("list"))
    routes.push({
      path: collectionPath(kind),
      names: [],
      operations: [{ ...operation(kind, "list", ""), id: idOf(kind, "list", "", "ForAllNamespaces") }],
    })
  return routes.filter(({ operations }) => operations.length > 0)
}

function subresourceOperations(kind: Kind, subresource: string): Operation[] {
  const other = otherKinds[subresource]
  if (streams.includes(subresource))
    return [{ ...operation(kind, "get", subresource), response: undefined, body: undefined }]
  const verbs = other?.only ? [other.only] : (["get", "patch", "update"] as const)
  return verbs.map((verb) => operation(kind, verb as keyof typeof actions, subresource, other))
}

const words: Readonly<Record<Action["action"], string>> = {
  get: "read the specified",
  list: "list or watch objects of kind",
  post: "create a",
  put: "replace the specified",
  patch: "partially update the specified",
  delete: "delete a",
  deletecollection: "delete collection of",
}

function operation(
  kind: Kind,
  verb: keyof typeof actions,
  subresource: string,
  about: GroupVersionKind = kind,
): Operation {
  const { query, ...action } = actions[verb]
  const schema =
    about === kind ? nameOfKind(kind) : schemaName(`${apiVersionOf(about.group, about.version)}/${about.kind}`)
  const status = schemaName("meta/v1/Status")
  const response =
    verb === "list"
      ? `${schema}List`
      : verb === "deletecollection" || (verb === "delete" && kind.kind !== "Pod")
        ? status
        : schema
  const bodies: Partial<Record<Verb, string>> = {
    create: schema,
    update: schema,
    patch: schemaName("meta/v1/Patch"),
    delete: schemaName("meta/v1/DeleteOptions"),
    deletecollection: schemaName("meta/v1/DeleteOptions"),
  }
  return {
    ...action,
    query: Object.entries(query).map(([name, type]) => ({ name, type })),
    id: idOf(kind, action.word, subresource, ""),
    description: `${words[action.action].replace("the", subresource === "" ? "the" : `${subresource} of the`)} ${kind.kind}`,
    tag: `${groupWord(kind.group)}_${kind.version}`,
    about: { group: about.group, version: about.version, kind: about.kind },
    body: bodies[verb],
    response,
  }
}

const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1)

/** An operation's ID, such as "createAppsV1NamespacedDeployment" or "readCoreV1NodeStatus". */
function idOf({ group, version, kind, namespaced }: Kind, word: string, subresource: string, where: string): string {
  const scope = namespaced && where === "" ? "Namespaced" : ""
  return `${word}${capital(groupWord(group))}${capital(version)}${word === "deleteCollection" ? "Collection" : ""}${scope}${kind}${capital(subresource)}${where}`.replace(
    "deleteCollection",
    "delete",
  )
}

/** The group as one word: "core", "apps", "rbacAuthorization". */
function groupWord(group: string): string {
  if (group === "") return "core"
  const [first = "", ...rest] = group.replace(/\.k8s\.io$/, "").split(".")
  return first + rest.map(capital).join("")
}
