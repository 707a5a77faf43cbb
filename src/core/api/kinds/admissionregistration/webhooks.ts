import type {
  IMutatingWebhook,
  IMutatingWebhookConfiguration,
  IServiceReference,
  IValidatingWebhook,
  IValidatingWebhookConfiguration,
} from "kubernetes-models/admissionregistration.k8s.io/v1"
import { equalJson, type Json } from "../../../base/json.ts"
import { duplicate, invalid, malformed, oneOf, required, requiredFormat, type FieldError } from "../../field-error.ts"
import type { ColumnOptions } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { isLabel1035, isPortNumber, isSubdomain, type Format } from "../../names.ts"
import { validateSelector } from "../../rules/selector-rules.ts"
import { ageColumn, integer, nameColumn } from "../columns.ts"
import type { Rules } from "../rules.ts"
import { joinReasons } from "../string-formats.ts"
import {
  conditionErrors,
  failurePolicies,
  matchPolicies,
  reinvocationPolicies,
  ruleErrors,
} from "./match-validation.ts"

type Webhook = IValidatingWebhook & Pick<IMutatingWebhook, "reinvocationPolicy">
type Configuration = Served<IValidatingWebhookConfiguration | IMutatingWebhookConfiguration>

/** Defaulting and validation of a mutating or validating webhook configuration. */
export const webhookRules = (mutating: boolean): Rules<Configuration> => ({
  defaults({ webhooks = [] }) {
    for (const hook of webhooks as Webhook[]) {
      const defaults = {
        failurePolicy: "Fail",
        matchPolicy: "Equivalent",
        namespaceSelector: {},
        objectSelector: {},
        timeoutSeconds: 10,
        ...(mutating ? { reinvocationPolicy: "Never" } : {}),
      }
      Object.assign(hook, { ...defaults, ...hook })
      for (const rule of hook.rules ?? []) rule.scope ??= "*"
      if (hook.clientConfig?.service) hook.clientConfig.service.port ??= 443
    }
  },
  validate({ webhooks = [] }, old) {
    const [hooks, before] = [webhooks, old?.webhooks] as [readonly Webhook[], readonly Webhook[] | undefined]
    const versionsBefore = (before ?? []).map(({ admissionReviewVersions: versions }) => versions ?? [])
    const isDuplicate = ({ name }: Webhook, i: number, all: readonly Webhook[]): boolean =>
      all.findIndex((other) => other.name === name) < i
    const mayRepeat = before?.some(isDuplicate)
    return hooks.flatMap((hook, i) => [
      ...hookErrors(hook, `webhooks[${i}]`, hooks, before),
      ...reviewVersionErrors(
        hook.admissionReviewVersions ?? [],
        `webhooks[${i}].admissionReviewVersions`,
        versionsBefore,
      ),
      ...(hook.name && !mayRepeat && isDuplicate(hook, i, hooks) ? [duplicate(`webhooks[${i}].name`, hook.name)] : []),
    ])
  },
})

const allowedSideEffects = ["None", "NoneOnDryRun"]
const reviewVersions = ["v1", "v1beta1"]

/**
 * Validates one webhook. Some errors are tolerated if the webhooks before the update (`old`) already had them.
 * Upstream: validateValidatingWebhook.
 */
function hookErrors(
  hook: Webhook,
  at: string,
  all: readonly Webhook[],
  old: readonly Webhook[] | undefined,
): FieldError[] {
  const {
    name,
    rules = [],
    failurePolicy,
    matchPolicy,
    sideEffects,
    timeoutSeconds = 10,
    reinvocationPolicy,
    matchConditions = [],
  } = hook
  const effects = old?.some((before) => !allowedSideEffects.includes(before.sideEffects))
    ? ["None", "NoneOnDryRun", "Some", "Unknown"]
    : allowedSideEffects
  const conditionsOf = (hooks: readonly Webhook[]): Json =>
    hooks.map((each) => (each.matchConditions ?? []) as unknown as Json)
  const areUnchanged = old && equalJson(conditionsOf(all), conditionsOf(old))
  return [
    ...requiredFormat(`${at}.name`, name, isFullName),
    ...rules.flatMap((rule, i) => ruleErrors(rule, `${at}.rules[${i}]`)),
    ...oneOf(`${at}.failurePolicy`, failurePolicy, failurePolicies),
    ...oneOf(`${at}.matchPolicy`, matchPolicy, matchPolicies),
    ...(sideEffects === undefined
      ? [required(`${at}.sideEffects`, `must specify one of ${effects.join(", ")}`)]
      : oneOf(`${at}.sideEffects`, sideEffects, effects)),
    ...(timeoutSeconds < 1 || timeoutSeconds > 30
      ? [invalid(`${at}.timeoutSeconds`, timeoutSeconds, "the timeout value must be between 1 and 30 seconds")]
      : []),
    ...validateSelector(hook.namespaceSelector, `${at}.namespaceSelector`),
    ...validateSelector(hook.objectSelector, `${at}.objectSelector`),
    ...(reinvocationPolicy === undefined
      ? []
      : oneOf(`${at}.reinvocationPolicy`, reinvocationPolicy, reinvocationPolicies)),
    ...clientErrors(hook.clientConfig ?? {}, `${at}.clientConfig`),
    ...(areUnchanged ? [] : conditionErrors(matchConditions, `${at}.matchConditions`)),
  ]
}

/**
 * The format of a webhook's name: a domain with at least three segments. Upstream: util/validation's
 * IsFullyQualifiedName.
 */
const isFullName: Format = (name) => {
  const reasons = joinReasons(isSubdomain)(name)
  return reasons.length || name.split(".").length > 2
    ? reasons
    : ["should be a domain with at least three segments separated by dots"]
}

/**
 * Validates the review versions that a webhook accepts. It must accept one of `reviewVersions`, unless one of the lists
 * from before the update (`old`) already had only unknown versions.
 */
export function reviewVersionErrors(
  versions: readonly string[],
  at: string,
  old: readonly (readonly string[])[],
): FieldError[] {
  if (!versions.length) return [required(at, `must specify one of ${reviewVersions.join(", ")}`)]
  const isKnown = (list: readonly string[]): boolean => list.some((version) => reviewVersions.includes(version))
  const wasUnknown = old.some((before) => before.length > 0 && !isKnown(before))
  return [
    ...versions.flatMap((version, i) =>
      versions.indexOf(version) < i
        ? [invalid(`${at}[${i}]`, version, "duplicate version")]
        : malformed(`${at}[${i}]`, version, isLabel1035),
    ),
    ...(isKnown(versions) || wasUnknown
      ? []
      : [invalid(at, versions, `must include at least one of ${reviewVersions.join(", ")}`)]),
  ]
}

/** Validates a webhook's client config: a URL or a Service. */
export function clientErrors({ url, service }: Partial<Webhook["clientConfig"]>, at: string): FieldError[] {
  if ((url === undefined) === (service === undefined))
    return [required(at, "exactly one of url or service is required")]
  return service ? serviceErrors(service, `${at}.service`) : urlErrors(url ?? "", `${at}.url`)
}

/**
 * Validates a webhook's URL: HTTPS, with a host, and without user, query or fragment. Upstream: apiserver's
 * ValidateWebhookURL.
 */
function urlErrors(url: string, at: string): FieldError[] {
  const form = "; desired format: https://host[/path]"
  const [, scheme = "", user, host = "", query = "", fragment = ""] =
    /^(?:([A-Za-z][A-Za-z0-9+.-]*):)?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/.exec(url) ?? []
  return [
    ...(scheme.toLowerCase() === "https"
      ? []
      : [invalid(at, scheme.toLowerCase(), `'https' is the only allowed URL scheme${form}`)]),
    ...(host ? [] : [invalid(at, host, `host must be specified${form}`)]),
    ...(user === undefined ? [] : [invalid(at, user, "user information is not permitted in the URL")]),
    ...(fragment ? [invalid(at, fragment, "fragments are not permitted in the URL")] : []),
    ...(query ? [invalid(at, query, "query parameters are not permitted in the URL")] : []),
  ]
}

/**
 * Validates a webhook's Service reference. A missing name is reported as a missing namespace and vice versa, because
 * upstream calls ValidateWebhookService with those two arguments swapped.
 */
function serviceErrors({ name, namespace, path, port = 443 }: IServiceReference, at: string): FieldError[] {
  const why = isPortNumber(port).join(", ")
  return [
    ...(namespace ? [] : [required(`${at}.name`)]),
    ...(name ? [] : [required(`${at}.namespace`)]),
    ...(why ? [invalid(`${at}.port`, port, `port is not valid: ${why}`)] : []),
    ...(path ? pathErrors(path, `${at}.path`) : []),
  ]
}

function pathErrors(path: string, at: string): FieldError[] {
  if (path === "/") return []
  const wrong = (why: string): FieldError => invalid(at, path, why)
  if (path === "//") return [wrong("segment[0] may not be empty")]
  const steps = path.slice(1).replace(/\/$/, "").split("/")
  return [
    ...(path.startsWith("/") ? [] : [wrong("must start with a '/'")]),
    ...steps.flatMap((step, i) =>
      step ? isSubdomain(step).map((why) => wrong(`segment[${i}]: ${why}`)) : [wrong(`segment[${i}] may not be empty`)],
    ),
  ]
}

export const webhookColumns: readonly ColumnOptions<Served<IMutatingWebhookConfiguration>>[] = [
  nameColumn,
  {
    ...integer<Served<IMutatingWebhookConfiguration>>("Webhooks", ({ webhooks: all = [] }) => all.length),
    description: "Webhooks indicates the number of webhooks registered in this configuration",
  },
  ageColumn,
]
