// CEL as admission policies and the match conditions of webhooks use it.
import { memoised } from "../../base/memo.ts"
import { evaluate, readExpression, type Expression } from "../../cel/evaluate.ts"
import type { Library } from "../../cel/library/index.ts"
import { textOf } from "../../cel/library/strings.ts"
import { isFields, noOverload, NoValue, type Fields, type Key, type Value } from "../../cel/values.ts"
import { accountUser, type Identity } from "../rbac/policy.ts"
import { pathAction, resourceAction, type Action } from "../rbac/rules.ts"
import { kubernetesLibrary } from "./library.ts"

/** The value of each variable; undefined for a name that is not one. */
export type Variables = (name: string) => Value | undefined

export type Evaluation = { readonly value: Value } | { readonly error: string }

export type Authorize = (user: Identity, action: Action) => { readonly allowed: boolean; readonly reason: string }

/** The value of `authorizer`, and of each call in a chain such as `authorizer.group('').resource('pods')`. */
export class AuthorizerCheck implements Fields {
  readonly size = 0
  readonly authorize: Authorize
  readonly user: Identity
  readonly action: Action

  constructor(authorize: Authorize, user: Identity, action = resourceAction({ verb: "", resource: "" })) {
    this.authorize = authorize
    this.user = user
    this.action = action
  }

  with(fields: Partial<Action>): AuthorizerCheck {
    return new AuthorizerCheck(this.authorize, this.user, { ...this.action, ...fields })
  }

  has(): boolean {
    return false
  }

  get(key: Key): Value | undefined {
    return key === "requestResource" ? this : undefined
  }

  [Symbol.iterator](): Iterator<readonly [Key, Value]> {
    return [][Symbol.iterator]()
  }
}

function checkOf(value: Value | undefined): AuthorizerCheck {
  if (value instanceof AuthorizerCheck) return value
  throw noOverload()
}

function fieldOf(value: Value | undefined, name: string): Value {
  const field = value !== undefined && isFields(value) ? value.get(name) : undefined
  if (field === undefined) throw noOverload()
  return field
}

const setting =
  (field: keyof Action): Library[string] =>
  ([check, text]) =>
    checkOf(check).with({ [field]: textOf(text) })

const library: Library = {
  ...kubernetesLibrary,
  "jsonpatch.escapeKey": ([key]) => textOf(key).replaceAll("~", "~0").replaceAll("/", "~1"),
  group: ([check, group]) => checkOf(check).with(resourceAction({ verb: "", resource: "", apiGroup: textOf(group) })),
  path: ([check, path]) => checkOf(check).with(pathAction("", textOf(path))),
  resource: setting("resource"),
  subresource: setting("subresource"),
  namespace: setting("namespace"),
  name: setting("name"),
  serviceAccount: ([check, namespace, name]) =>
    new AuthorizerCheck(checkOf(check).authorize, accountUser(textOf(namespace), textOf(name))),
  check([check, verb]) {
    const { authorize, user, action } = checkOf(check)
    const { allowed, reason } = authorize(user, { ...action, verb: textOf(verb) })
    return new Map<Key, Value>(Object.entries({ allowed, reason, errored: false, error: "" }))
  },
  allowed: ([decision]) => fieldOf(decision, "allowed"),
  reason: ([decision]) => fieldOf(decision, "reason"),
  errored: ([decision]) => fieldOf(decision, "errored"),
  error: ([decision]) => fieldOf(decision, "error"),
}

/** The parsed expression, or why it cannot be evaluated here. */
export const admissionExpression = memoised((text): Expression | string => {
  const read = readExpression(text, library)
  if ("node" in read) return read
  return read[0] === text
    ? "it has a syntax error, or syntax that is not simulated"
    : `the function ${read[0]} is not simulated`
}, 1_000)

/** Upstream's limit for one expression. */
const costMax = 1_000_000

export function evaluateAdmission(text: string, variable: Variables): Evaluation {
  const expression = admissionExpression(text)
  if (typeof expression === "string") return { error: expression }
  let cost = 0
  const spend = (steps: number): void => {
    cost += steps
    if (cost > costMax) throw new NoValue("operation cancelled: actual cost limit exceeded")
  }
  try {
    return { value: evaluate(expression, undefined, spend, { variable }) }
  } catch (error) {
    if (error instanceof NoValue) return { error: error.message }
    throw error
  }
}

/** Formats an evaluation error as the API server does. */
export const failureText = (expression: string, error: string): string =>
  `expression '${expression}' resulted in error: ${error}`

/** Adds a policy's `variables`. Each is evaluated at most once, when it is first used, and sees the earlier ones. */
export function withComposedVariables(
  definitions: readonly { readonly name: string; readonly expression: string }[],
  outer: Variables,
): Variables {
  return definitions.reduce<Variables>((earlier, { name, expression }) => {
    let result: Evaluation | undefined
    const get = (key: Key): Value | undefined => {
      if (key !== name) return (earlier("variables") as Fields | undefined)?.get(key)
      result ??= evaluateAdmission(expression, earlier)
      if ("error" in result) throw new NoValue(`composited variable "${name}" fails to evaluate: ${result.error}`)
      return result.value
    }
    const variables: Fields = {
      size: definitions.length,
      has: (key) => get(key) !== undefined,
      get,
      [Symbol.iterator]: () => [][Symbol.iterator](),
    }
    return (variable) => (variable === "variables" ? variables : outer(variable))
  }, outer)
}
