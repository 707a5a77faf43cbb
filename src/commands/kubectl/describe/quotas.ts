import type { ILimitRange, IResourceQuota } from "kubernetes-models/v1"
import type { Namespace } from "../../../core/api/kinds/core/namespace.ts"
import type { Served } from "../../../core/api/meta.ts"
import { byText } from "../../../core/api/go-json.ts"
import { formatQuantity, parseQuantity, quantityOf, wholeValue } from "../../../core/base/quantity.ts"
import { plainDescriber, listRelated, type Describer } from "./describer.ts"
import { conditionLines, headLines, metaLines, type Lines } from "./text.ts"

type Quota = Served<IResourceQuota>
type Limits = Served<ILimitRange>

const quotaDescriber = plainDescriber<Quota>("ResourceQuota", "", false, (quota) => [
  ...headLines(quota),
  ...scopeLines(quota, "", " "),
  "Resource\tUsed\tHard",
  "--------\t----\t----",
  ...amountLines(quota, "", inFormatOf),
])

const scopeTexts: Readonly<Record<string, string>> = {
  Terminating:
    "Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.",
  NotTerminating:
    "Matches all pods that do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.",
  BestEffort:
    "Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.",
  NotBestEffort:
    "Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.",
}

function scopeLines({ spec }: Quota, space: string, bullet: string): Lines {
  const scopes = (spec?.scopes ?? []).toSorted(byText)
  return scopes.length === 0
    ? []
    : [
        `${space}Scopes:\t${scopes.join(", ")}`,
        ...scopes.flatMap((scope) => (scopeTexts[scope] ? [`${space}${bullet}* ${scopeTexts[scope]}`] : [])),
      ]
}

/** The used amount with the same kind of suffix as its limit: 288Mi of 1G is 301989888. */
function inFormatOf(used: string, hard: string): string {
  const format = parseQuantity(hard)?.format
  return parseQuantity(used)?.format === format ? used : formatQuantity(quantityOf(wholeValue(used), format))
}

const amountLines = ({ status }: Quota, space: string, usedText: typeof inFormatOf = (used) => used): Lines =>
  Object.entries(status?.hard ?? {})
    .toSorted(([a], [b]) => byText(a, b))
    .map(([name, hard]) => `${space}${name}\t${usedText(String(status?.used?.[name] ?? 0), String(hard))}\t${hard}`)

const limitTitles = [
  "Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio",
  "----\t--------\t---\t---\t---------------\t-------------\t-----------------------",
]

const limitRangeDescriber = plainDescriber<Limits>("LimitRange", "", false, (range) => [
  `Name:\t${range.metadata.name}`,
  `Namespace:\t${range.metadata.namespace ?? ""}`,
  ...limitTitles,
  ...limitLines(range),
])

const limitLines = ({ spec }: Limits): Lines =>
  (spec?.limits ?? []).flatMap(({ type, min, max, defaultRequest, default: defaultValue, maxLimitRequestRatio }) => {
    const bounds = [min, max, defaultRequest, defaultValue, maxLimitRequestRatio]
    const names = new Set(bounds.flatMap((bound) => Object.keys(bound ?? {})))
    return [...names]
      .toSorted(byText)
      .map((name) => [type, name, ...bounds.map((bound) => bound?.[name] ?? "-")].join("\t"))
  })

const namespaceDescriber: Describer = {
  kind: "Namespace",
  group: "",
  events: false,
  *lines(object, ctx) {
    const { metadata, status = {} } = object as Namespace
    const quotas = yield* listRelated<Quota>(ctx, "resourcequotas", metadata.name, {})
    const ranges = yield* listRelated<Limits>(ctx, "limitranges", metadata.name, {})
    return [
      `Name:\t${metadata.name}`,
      ...metaLines(object),
      `Status:\t${status.phase ?? ""}`,
      ...(status.conditions?.length ? ["Conditions:", ...conditionLines(status.conditions)] : []),
      "",
      ...(quotas.length === 0
        ? ["No resource quota."]
        : [
            "Resource Quotas",
            ...quotas.flatMap((quota) => [
              `  Name:\t${quota.metadata.name}`,
              ...scopeLines(quota, "  ", ""),
              "  Resource\tUsed\tHard",
              "  --------\t---\t---",
              ...amountLines(quota, "  "),
            ]),
          ]),
      "",
      ...(ranges.length === 0
        ? ["No LimitRange resource."]
        : ["Resource Limits", ...[...limitTitles, ...ranges.flatMap(limitLines)].map((line) => ` ${line}`)]),
    ]
  },
}

export const quotaDescribers: readonly Describer[] = [quotaDescriber, limitRangeDescriber, namespaceDescriber]
