// The evidence in the message with which validation or admission has refused an object.
import { builtinRegistry } from "../../../../core/api/kinds/index.ts"
import { listAt, nameOf, textAt, valueAt } from "../../../../core/base/json-path.ts"
import { compareQuantity, formatQuantity, parseQuantity, subtractQuantity } from "../../../../core/base/quantity.ts"
import {
  alone,
  cardOf,
  describe,
  fact,
  kubectl,
  listed,
  notSet,
  pair,
  requestCard,
  scopeCard,
  type Card,
  type Evidence,
  type Field,
} from "../../evidence.ts"
import { words } from "../../phrases.ts"
import type { DiagnosisContext } from "../../rule.ts"

/** What was refused. */
export interface Refused {
  readonly card: Card & { readonly kind: string }
  readonly namespace: string
  /** Finds a field of the refused object in the manifest that it comes from. */
  readonly fieldAt: (path: string) => Field | undefined
}

type Reader = (message: string, refused: Refused, ctx: DiagnosisContext) => Evidence | undefined

const rowsMax = 5

/** Such as: runAsNonRoot != true (pod or container "x" must set securityContext.runAsNonRoot=true) */
const violation = /(?:^|, )([^(]+?) \(((?:[^()]|\([^()]*\))*)\)/g

const podSecurity: Reader = (message, { card, namespace, fieldAt }) => {
  const [, level, violations = ""] = /violates? PodSecurity "([^"]+)": (.*)/.exec(message) ?? []
  if (level === undefined) return undefined
  const found = [...violations.matchAll(violation)].map(([, check = "", detail = ""]) => {
    const [, not, path = "", value = ""] =
      /must (not )?set (?:securityContext\.)?([\w.]+)(?:=| to )([^;]+)/.exec(detail) ?? []
    const container = /containers? "([^"]+)"/.exec(detail)?.[1]
    const field =
      container === undefined || path === "" ? "spec" : `spec.containers[${container}].securityContext.${path}`
    const label = container === undefined ? path : `${path} (${container})`
    const row =
      path === ""
        ? pair(fact(check, detail), fact(words("allows"), words("no")), false)
        : pair(fact(label, not ? value : words("not-so")), fact(words(not ? "forbids" : "requires"), value), false)
    return { row, field }
  })
  return {
    cards: [card, { kind: "Namespace", name: `${namespace}, ${level.replace(":latest", "")}` }],
    rows: found.slice(0, rowsMax).map(({ row }) => row),
    field: fieldAt(found[0]?.field ?? "spec"),
    command: `kubectl get namespace ${namespace} --show-labels`,
  }
}

const amountsIn = (text: string): ReadonlyMap<string, string> =>
  new Map(text.split(",").map((each) => each.split("=") as [string, string]))

/** "requests.cpu" and "cpu" both mean a container's request. */
const resourcePath = (resource: string): string =>
  /cpu|memory|ephemeral/.test(resource)
    ? `spec.containers.resources.${resource.includes(".") ? resource : `requests.${resource}`}`
    : "spec"

const exceededQuota: Reader = (message, { card, namespace, fieldAt }) => {
  const [, name, requested = "", used = "", limited = ""] =
    /exceeded quota: (\S+), requested: (\S+), used: (\S+), limited: (\S+)/.exec(message) ?? []
  if (name === undefined) return undefined
  const rows = [...amountsIn(requested)].map(([resource, amount]) => {
    const [taken, hard] = [used, limited].map((each) => parseQuantity(amountsIn(each).get(resource) ?? 0))
    const left = hard && taken && compareQuantity(hard, taken) > 0 ? formatQuantity(subtractQuantity(hard, taken)) : "0"
    return pair(
      fact(resource, amount),
      fact(words("left-of", { hard: amountsIn(limited).get(resource) ?? "" }), left),
      false,
    )
  })
  const [first = ""] = amountsIn(requested).keys()
  const field =
    resourcePath(first) === "spec"
      ? { kind: "ResourceQuota", name, namespace, path: `spec.hard[${first}]` }
      : fieldAt(resourcePath(first))
  return {
    cards: [card, { kind: "ResourceQuota", name }],
    rows,
    field,
    command: kubectl(`describe quota ${name}`, namespace),
  }
}

const unspecifiedForQuota: Reader = (message, { card, namespace, fieldAt }) => {
  const [, name, missing = ""] = /failed quota: (\S+): must specify (.*)/.exec(message) ?? []
  if (name === undefined) return undefined
  const lacks = missing.split("; ").map((each) => each.split(" for: "))
  const [first = "", containers = ""] = lacks[0] ?? []
  return {
    cards: [card, { kind: "ResourceQuota", name }],
    rows: lacks.map(([resource, names]) =>
      pair(fact(`${resource} (${names})`, notSet), fact("spec.hard", resource), false),
    ),
    field: fieldAt(resourcePath(first).replace("containers", `containers[${containers.split(",", 1).join()}]`)),
    command: kubectl(`describe quota ${name}`, namespace),
  }
}

const limitRange: Reader = (message, { card, namespace, fieldAt }, ctx) => {
  const found = [
    ...message.matchAll(
      /(max|min)imum (\S+) usage per (\w+) is ([\w.]+?)(?:, but (limit|request) is ([\w.]*\w)|\.  ?No (limit|request))/g,
    ),
  ]
  const pathOf = ([, , resource, , , given, , absent]: RegExpExecArray): string => `${given ?? absent}s.${resource}`
  if (!found[0]) return undefined
  return {
    cards: [card, { kind: "LimitRange", name: ctx.list("limitranges", namespace).map(nameOf).join(", ") }],
    rows: found.map((match) => pair(fact(pathOf(match), match[6]), fact(`${match[1]}.${match[2]}`, match[4]), false)),
    field: fieldAt(resourcePath(pathOf(found[0]))),
    command: kubectl("describe limitrange", namespace),
  }
}

/** Validation sees a limit that the manifest does not have, if a LimitRange has added it. */
const defaultedLimit: Reader = (message, { card, namespace, fieldAt }, ctx) => {
  const [, path = "", request, resource = "", limit] =
    /(spec\.\w+\[\d+\]\.resources\.requests): Invalid value: "(\w+)": must be less than or equal to (\S+) limit of (\w+)/.exec(
      message,
    ) ?? []
  const range = ctx
    .list("limitranges", namespace)
    .find((each) => listAt(each, "spec", "limits").some((item) => textAt(item, "default", resource) === limit))
  return (
    range && {
      cards: [card, cardOf(range)],
      rows: [pair(fact(`requests.${resource}`, request), fact(words("default-limit"), limit), false)],
      field: fieldAt(`${path}[${resource}]`),
      command: describe(range),
    }
  )
}

const missingObjects = [
  [/serviceaccount "([^"]+)" not found/, "ServiceAccount", "serviceaccounts", "spec.serviceAccountName"],
  [/no PriorityClass with name (\S+) was found/, "PriorityClass", "priorityclasses", "spec.priorityClassName"],
  [/RuntimeClass "([^"]+)" not found/, "RuntimeClass", "runtimeclasses", "spec.runtimeClassName"],
  [/namespaces "([^"]+)" not found/, "Namespace", "namespaces", "metadata.namespace"],
] as const

const missingObject: Reader = (message, { card, namespace, fieldAt }, ctx) => {
  const [pattern, kind, plural = "", path = ""] = missingObjects.find(([each]) => each.test(message)) ?? []
  const name = pattern?.exec(message)?.[1]
  if (name === undefined || !kind) return undefined
  const scope = kind === "ServiceAccount" ? namespace : ""
  return {
    cards: [card, scopeCard(scope)],
    rows: [
      pair(
        fact(path.replace(/.*\./, ""), name),
        fact(words("all-of", { kind }), listed(ctx.list(plural, scope).map(nameOf), name)),
        false,
      ),
    ],
    field: fieldAt(path),
    command: kubectl(`get ${plural}`, scope),
  }
}

const extension: Reader = (message, _refused, ctx) => {
  const [, policy, denial = ""] = /ValidatingAdmissionPolicy '([^']+)'.*? denied request: (.*)/s.exec(message) ?? []
  if (policy !== undefined)
    return {
      cards: [{ kind: "ValidatingAdmissionPolicy", name: policy }],
      rows: [alone(fact("message", denial), true)],
      command: kubectl(`get validatingadmissionpolicy ${policy} -o yaml`),
    }
  const [, webhook, error = ""] = /webhook "([^"]+)"(?: denied the request)?: (.*)/s.exec(message) ?? []
  if (webhook === undefined) return undefined
  const configuration = ["validating", "mutating"]
    .flatMap((type) => ctx.list(`${type}webhookconfigurations`))
    .find((each) => JSON.stringify(each["webhooks"]).includes(`"${webhook}"`))
  const kind = textAt(configuration, "kind")
  return {
    cards: [{ kind: "Webhook", name: webhook }],
    rows: [alone(fact(words(message.includes("failed calling") ? "error" : "answers"), error), true)],
    field:
      configuration && message.includes("failed calling")
        ? { kind, name: nameOf(configuration), namespace: "", path: `webhooks[${webhook}].clientConfig` }
        : undefined,
    command: configuration && kubectl(`get ${kind.toLowerCase()} ${nameOf(configuration)} -o yaml`),
  }
}

const immutableField: Reader = (message, { card, namespace, fieldAt }, ctx) => {
  const [, path = "", given] =
    /is invalid: ([\w.]+): Invalid value: (.{1,200}): field is immutable$/.exec(message) ?? []
  const plural = builtinRegistry.byName(card.kind.toLowerCase())?.plural
  const stored = given && valueAt(ctx.object([plural, namespace, card.name].filter(Boolean).join("/")), path.split("."))
  if (!stored) return undefined
  return {
    cards: [requestCard, card],
    rows: [pair(fact(path, given), fact(words("immutable"), JSON.stringify(stored)), false)],
    field: fieldAt(path),
    command: kubectl(`get ${card.kind.toLowerCase()} ${card.name} -o jsonpath='{.${path}}'`, namespace),
  }
}

const errorTypes =
  "Invalid value|Required value|Unsupported value|Forbidden|Duplicate value|Not found|Too long|Too many"
const fieldError = new RegExp(
  `([a-z][\\w./[\\]-]*): ((?:${errorTypes}).*?)(?=, [a-z][\\w./[\\]-]*: (?:${errorTypes})|\\]?$)`,
  "gs",
)

const invalidFields: Reader = (message, { card, fieldAt }) => {
  const found = [
    ...[...message.replace(/^.*? is invalid: \[?/s, "").matchAll(fieldError)].map(([, path = "", error = ""]) => ({
      path,
      error,
    })),
    ...[...message.matchAll(/unknown field "([^"]+)"/g)].map(([, path = ""]) => ({ path, error: "unknown field" })),
    ...[...message.matchAll(/cannot unmarshal (\w+) into Go struct field \w*\.(\S+) of type (\S+)/g)].map(
      ([, given, path = "", type]) => ({ path, error: `${given}, not ${type}` }),
    ),
  ]
  if (!found[0]) return undefined
  // An error quotes the whole value, which may be a whole spec.
  const brief = (error: string): string =>
    error.replace(/^Invalid value: [{[\w.]*[{[].{60,}[}\]]: /s, "Invalid value: ").replace(/\n.*/s, "")
  return {
    cards: [card],
    rows: found.slice(0, rowsMax).map(({ path, error }) => alone(fact(path, brief(error)), true)),
    field: fieldAt(found[0].path),
  }
}

const readers: readonly Reader[] = [
  podSecurity,
  exceededQuota,
  unspecifiedForQuota,
  limitRange,
  defaultedLimit,
  missingObject,
  extension,
  immutableField,
  invalidFields,
]

export function refusalEvidence(message: string, refused: Refused, ctx: DiagnosisContext): Evidence {
  for (const read of readers) {
    const evidence = read(message, refused, ctx)
    if (evidence) return evidence
  }
  return { cards: [refused.card], rows: [alone(fact(words("error"), message), true)] }
}
