import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { printError, print, type Run } from "../../../machine/command-kit/effects.ts"
import { isNotFound } from "../client.ts"
import { outputFlag, type Call, type Command } from "../command.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import { printResult, printerOf } from "../printers.ts"
import { byText } from "../../../core/api/go-json.ts"
import { breakDown, compact, type PolicyRule } from "../../../core/api/rbac/rules.ts"
import { tableStyle, tabulate } from "../../../machine/command-kit/tabwriter.ts"

/** `kubectl auth can-i VERB RESOURCE`: checks whether the caller is authorized. Exits with 1 if not. */
export const authCanI: Command = {
  name: "auth can-i",
  flags: [
    { name: "all-namespaces", short: "A", type: "bool" },
    { name: "quiet", short: "q", type: "bool" },
    { name: "subresource", type: "text" },
    { name: "list", type: "bool" },
    { name: "no-headers", type: "bool" },
  ],
  *run(call) {
    const { flags } = call
    if (flags.bool("list")) return yield* listAllowed(call)
    const [verb, what, ...more] = call.args
    if (verb === undefined || what === undefined || more.length > 0)
      throw commandError(
        "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
      )
    const attributes = what.startsWith("/")
      ? yield* pathAttributes(call, verb, what)
      : yield* resourceAttributes(call, verb, what)
    if (flags.bool("no-headers")) throw commandError("--no-headers cannot be set without --list specified")
    const response = yield* call.client.attempt("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", {
      kind: "SelfSubjectAccessReview",
      apiVersion: "authorization.k8s.io/v1",
      metadata: {},
      spec: attributes,
      status: { allowed: false },
    })
    if (!response.ok) throw new CommandError([response.failure])
    const { status }: JsonObject = response.body
    const allowed = isObject(status) && status["allowed"] === true
    const why = isObject(status)
      ? ["reason", "evaluationError"]
          .map((field) => textAt(status, field))
          .filter(Boolean)
          .map((text) => ` - ${text}`)
          .join("")
      : ""
    if (!flags.bool("quiet")) yield* print(allowed ? "yes\n" : `no${why}\n`)
    if (!allowed) throw new CommandError([])
  },
}

const resourceVerbs = [
  "get",
  "list",
  "watch",
  "create",
  "update",
  "patch",
  "delete",
  "deletecollection",
  "use",
  "bind",
  "impersonate",
  "*",
  "approve",
  "sign",
  "escalate",
  "attest",
]
const pathVerbs = ["get", "put", "post", "head", "options", "delete", "patch", "*"]
/** Resources that RBAC rules can name even if discovery does not list them. */
const unserved = ["users", "groups", "serviceaccounts", "signers"]

/** Prints a warning followed by an empty line, as the real `kubectl auth can-i` does. */
const warn = (text: string): Run<void> => printError(`Warning: ${text}\n\n`)

function* pathAttributes({ flags }: Call, verb: string, path: string): Run<JsonObject> {
  if (flags.text("subresource") !== "") throw commandError("--subresource can not be used with NonResourceURL")
  if (!pathVerbs.includes(verb)) yield* warn(`verb '${verb}' is not a known verb`)
  return { nonResourceAttributes: { path, verb } }
}

function* resourceAttributes(call: Call, verb: string, what: string): Run<JsonObject> {
  const slash = what.indexOf("/")
  const [type, name] = slash < 0 ? [what, ""] : [what.slice(0, slash), what.slice(slash + 1)]
  const allNamespaces = call.flags.bool("all-namespaces")
  const kind = type === "*" ? undefined : yield* call.discovery.find((types) => types.byName(type.toLowerCase()))
  const [plain = "", ...group] = type.toLowerCase().split(".")
  if (!kind && type !== "*" && !unserved.includes(plain))
    yield* warn(
      `the server doesn't have a resource type '${plain}'${group.length > 0 ? ` in group '${group.join(".")}'` : ""}`,
    )
  if (!allNamespaces) {
    if (kind && !kind.namespaced)
      yield* warn(
        `resource '${kind.plural}' is not namespace scoped${kind.group === "" ? "" : ` in group '${kind.group}'`}`,
      )
    if (!resourceVerbs.includes(verb)) yield* warn(`verb '${verb}' is not a known verb`)
  }
  const fields = {
    namespace: allNamespaces ? "" : call.namespace,
    verb,
    group: kind?.group ?? "",
    version: kind?.version ?? "",
    resource: kind?.plural ?? type,
    subresource: call.flags.text("subresource"),
    name,
  }
  return {
    resourceAttributes: Object.fromEntries(
      Object.entries(fields).filter(([field, value]) => value !== "" && field !== "version"),
    ),
  }
}

const shown = (words: readonly string[] = []): string => `[${words.join(" ")}]`

/** kubectl sorts rules by their Go string form, which starts with the verbs. */
const sortKey = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: PolicyRule): string =>
  [verbs, apiGroups, resources, resourceNames, nonResourceURLs].map(shown).join()

/** Formats a rule's first resource with its group and subresource, as in "deployments.apps/scale". */
function resourceOf({ resources = [], apiGroups = [] }: PolicyRule): string {
  const [resource = "", ...subresource] = (resources[0] ?? "").split("/")
  return [apiGroups[0] ? `${resource}.${apiGroups[0]}` : resource, ...subresource].join("/")
}

/** `--list`: prints the rules that the server reports for the caller in a namespace. */
function* listAllowed(call: Call): Run<void> {
  const { flags } = call
  if (call.args.length > 0) throw commandError("list option must be specified with no arguments")
  if (flags.bool("quiet") || flags.bool("all-namespaces") || flags.text("subresource") !== "")
    throw commandError("list option can't be specified with neither quiet, all-namespaces nor subresource options")
  const response = yield* call.client.attempt("POST", "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews", {
    kind: "SelfSubjectRulesReview",
    apiVersion: "authorization.k8s.io/v1",
    metadata: {},
    spec: { namespace: call.namespace },
    status: { resourceRules: null, nonResourceRules: null, incomplete: false },
  })
  if (!response.ok) throw new CommandError([response.failure])
  const { status = {} } = response.body as {
    readonly status?: {
      readonly incomplete?: boolean
      readonly evaluationError?: string
      readonly resourceRules?: readonly PolicyRule[]
      readonly nonResourceRules?: readonly PolicyRule[]
    }
  }
  if (status.incomplete) yield* printError(`Warning: the list may be incomplete: ${status.evaluationError ?? ""}\n`)
  const lines = compact([...(status.resourceRules ?? []), ...(status.nonResourceRules ?? [])].flatMap(breakDown))
    .toSorted((a, b) => byText(sortKey(a), sortKey(b)))
    .map((rule) =>
      [resourceOf(rule), shown(rule.nonResourceURLs), shown(rule.resourceNames), shown(rule.verbs)].join("\t"),
    )
  yield* print(
    tabulate(
      [...(flags.bool("no-headers") ? [] : ["Resources\tNon-Resource URLs\tResource Names\tVerbs"]), ...lines],
      tableStyle,
    ),
  )
}

/** `kubectl auth whoami`: prints the identity that the server authenticated. */
export const authWhoAmI: Command = {
  name: "auth whoami",
  flags: [outputFlag],
  *run(call) {
    const response = yield* call.client.attempt("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", {
      kind: "SelfSubjectReview",
      apiVersion: "authentication.k8s.io/v1",
      metadata: {},
      status: { userInfo: {} },
    })
    if (!response.ok)
      throw isNotFound(response.failure)
        ? commandError(
            "the selfsubjectreviews API is not enabled in the cluster\nenable APISelfSubjectReview feature gate and authentication.k8s.io/v1alpha1 or authentication.k8s.io/v1beta1 API",
          )
        : new CommandError([response.failure])
    const output = call.flags.text("output")
    if (output === "") yield* print(userTable(response.body))
    else yield* printResult((yield* printerOf(call))(response.body))
  },
}

function userTable(body: Json): string {
  const { status: { userInfo: { username = "", uid = "", groups = [], extra = {} } = {} } = {} } = body as {
    readonly status?: {
      readonly userInfo?: {
        readonly username?: string
        readonly uid?: string
        readonly groups?: readonly string[]
        readonly extra?: Readonly<Record<string, readonly string[]>>
      }
    }
  }
  const rows = [
    ...(username === "" ? [] : [`Username\t${username}`]),
    ...(uid === "" ? [] : [`UID\t${uid}`]),
    ...(groups.length > 0 ? [`Groups\t[${groups.join(" ")}]`] : []),
    ...Object.entries(extra)
      .toSorted(([a], [b]) => byText(a, b))
      .map(([key, values]) => `Extra: ${key}\t[${values.join(" ")}]`),
  ]
  return tabulate(["ATTRIBUTE\tVALUE", ...rows], tableStyle)
}
