import type { JsonObject } from "../../../core/base/json.ts"
import { printError, type Run } from "../../../machine/command-kit/effects.ts"
import type { Call, Command } from "../command.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import type { Flag } from "../../../machine/command-kit/flags.ts"
import { createGenerated, generatorFlags, inKeyOrder, metadataFor, oneName } from "../generate.ts"
import { byText } from "../../../core/api/go-json.ts"
import { goQuote } from "../../../core/api/go-text.ts"

const rbac = "rbac.authorization.k8s.io/v1"
const ruleFlags: readonly Flag[] = [
  { name: "verb", type: "list" },
  { name: "resource", type: "list" },
  { name: "resource-name", type: "array" },
]

/** `kubectl create role NAME --verb=get,list --resource=pods,deployments.apps`. */
export const createRole: Command = {
  name: "create role",
  flags: [...generatorFlags, ...ruleFlags],
  *run(call) {
    const name = oneName(call)
    const verbs = verbsOf(call)
    if (verbs.length === 0) throw commandError("at least one verb must be specified")
    yield* checkVerbs(verbs)
    if (call.flags.list("resource").length === 0) throw commandError("at least one resource must be specified")
    const rules = yield* resourceRules(call, verbs)
    yield* createGenerated(call, { kind: "Role", apiVersion: rbac, metadata: metadataFor(call, name), rules })
  },
}

/**
 * `kubectl create clusterrole NAME`: like `create role`, but cluster-wide. It also accepts non-resource URLs or an
 * aggregation rule.
 */
export const createClusterRole: Command = {
  name: "create clusterrole",
  flags: [
    ...generatorFlags,
    ...ruleFlags,
    { name: "non-resource-url", type: "list" },
    { name: "aggregation-rule", type: "list" },
  ],
  *run(call) {
    const { flags } = call
    const metadata = { name: oneName(call) }
    const verbs = verbsOf(call)
    const urls = [...new Set(flags.list("non-resource-url"))]
    const aggregated = flags.list("aggregation-rule")
    if (aggregated.length > 0) {
      if (urls.length + verbs.length + flags.list("resource").length + flags.list("resource-name").length > 0)
        throw commandError(
          "aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames",
        )
      return yield* createGenerated(call, {
        kind: "ClusterRole",
        apiVersion: rbac,
        metadata,
        rules: null,
        aggregationRule: { clusterRoleSelectors: [{ matchLabels: labelsOf(aggregated) }] },
      })
    }
    if (verbs.length === 0) throw commandError("at least one verb must be specified")
    if (flags.list("resource").length + urls.length === 0)
      throw commandError("one of resource or nonResourceURL must be specified")
    if (flags.list("resource").length > 0) yield* checkVerbs(verbs)
    const rules = yield* resourceRules(call, verbs)
    checkUrls(verbs, urls)
    yield* createGenerated(call, {
      kind: "ClusterRole",
      apiVersion: rbac,
      metadata,
      rules: [...rules, ...(urls.length > 0 ? [{ verbs, nonResourceURLs: urls }] : [])],
    })
  },
}

/** The verbs of `--verb`, without duplicates. If one is `*`, the others are dropped. */
function verbsOf({ flags }: Call): readonly string[] {
  const verbs = flags.list("verb")
  return verbs.includes("*") ? ["*"] : [...new Set(verbs)]
}

const resourceVerbs = [
  "*",
  "get",
  "delete",
  "list",
  "create",
  "update",
  "patch",
  "watch",
  "proxy",
  "deletecollection",
  "use",
  "bind",
  "escalate",
  "impersonate",
]
const urlVerbs = ["*", "get", "post", "put", "delete", "patch", "head", "options"]

function* checkVerbs(verbs: readonly string[]): Run<void> {
  for (const verb of verbs)
    if (!resourceVerbs.includes(verb)) yield* printError(`Warning: '${verb}' is not a standard resource verb\n`)
}

function checkUrls(verbs: readonly string[], urls: readonly string[]): void {
  const wrong = urls.length > 0 ? verbs.find((verb) => !urlVerbs.includes(verb)) : undefined
  if (wrong !== undefined) throw commandError(`invalid verb: '${wrong}' for nonResourceURL`)
  for (const url of urls) {
    if (url === "*") continue
    if (!url.startsWith("/")) throw commandError("nonResourceURL should start with /")
    if (url.slice(0, -1).includes("*"))
      throw commandError("nonResourceURL only supports wildcard matches when '*' is at the end")
  }
}

/**
 * Verbs that are valid only for the resources listed here, as "resource.group". The server does not have to serve those
 * resources.
 */
const specialVerbs: Readonly<Record<string, readonly string[]>> = {
  use: ["podsecuritypolicies.policy", "podsecuritypolicies.extensions"],
  bind: ["roles.rbac.authorization.k8s.io", "clusterroles.rbac.authorization.k8s.io"],
  escalate: ["roles.rbac.authorization.k8s.io", "clusterroles.rbac.authorization.k8s.io"],
  impersonate: ["users.", "serviceaccounts.", "groups.", "userextras.authentication.k8s.io"],
}

/** Builds one RBAC rule for each API group in `--resource`, sorted by group. */
function* resourceRules(call: Call, verbs: readonly string[]): Run<readonly JsonObject[]> {
  const groups = new Map<string, Set<string>>()
  for (const requested of parseResources(call)) {
    const { group, resource } = yield* resolved(call, requested, verbs)
    groups.set(
      group,
      (groups.get(group) ?? new Set()).add(
        requested.subresource === undefined ? resource : `${resource}/${requested.subresource}`,
      ),
    )
  }
  const names = [...new Set(call.flags.list("resource-name"))]
  return [...groups]
    .toSorted(([a], [b]) => byText(a, b))
    .map(([group, resources]) => ({
      verbs,
      apiGroups: [group],
      resources: [...resources],
      ...(names.length > 0 ? { resourceNames: names } : {}),
    }))
}

interface ResourceOption {
  readonly group: string
  readonly resource: string
  readonly subresource: string | undefined
}

/** Parses the `--resource` values, such as "deployments.apps/scale". If one is a plain `*`, the others are dropped. */
function parseResources({ flags }: Call): readonly ResourceOption[] {
  const all = flags.list("resource").map((text): ResourceOption => {
    const slash = text.indexOf("/")
    const [whole, subresource] =
      slash < 0 ? [text, undefined] : [text.slice(0, slash), text.slice(slash + 1) || undefined]
    const dot = whole.indexOf(".")
    return { group: dot < 0 ? "" : whole.slice(dot + 1), resource: dot < 0 ? whole : whole.slice(0, dot), subresource }
  })
  return all.find(({ group, resource, subresource }) => resource === "*" && group === "" && subresource === undefined)
    ? [{ group: "", resource: "*", subresource: undefined }]
    : all
}

function* resolved(
  { discovery }: Call,
  { group, resource }: ResourceOption,
  verbs: readonly string[],
): Run<{ readonly group: string; readonly resource: string }> {
  if (resource === "") throw commandError("resource must be specified if apiGroup/subresource specified")
  if (resource === "*") return { group, resource }
  const name = `${resource}${group === "" ? "" : `.${group}`}`.toLowerCase()
  const kind = yield* discovery.find((types) => types.byName(name))
  const found = kind ? { group: kind.group, resource: kind.plural } : { group, resource }
  let known = kind !== undefined
  for (const verb of verbs.filter((each) => Object.hasOwn(specialVerbs, each))) {
    if (!specialVerbs[verb]?.includes(`${found.resource}.${found.group}`))
      throw commandError(`can not perform '${verb}' on '${found.resource}' in group '${found.group}'`)
    known = true
  }
  if (!known)
    throw new CommandError([
      {
        type: "text",
        message: `the server doesn't have a resource type ${goQuote(resource)}${group === "" ? "" : ` in group ${goQuote(group)}`}`,
        bare: true,
      },
    ])
  return found
}

function labelsOf(pairs: readonly string[]): JsonObject {
  const labels = pairs.map((pair): [string, string] => {
    const equals = pair.indexOf("=")
    if (equals < 0) throw commandError(`malformed pair, expect string=string`)
    return [pair.slice(0, equals).trim(), pair.slice(equals + 1).trim()]
  })
  return inKeyOrder(Object.fromEntries(labels))
}
