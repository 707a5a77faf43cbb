import type { IPodDisruptionBudget } from "kubernetes-models/policy/v1"
import type { IServiceAccount } from "kubernetes-models/v1"
import type { ConfigMap } from "../../../core/api/kinds/core/config-map.ts"
import type { IPAddress } from "../../../core/api/kinds/networking/ip-address.ts"
import type { PriorityClass } from "../../../core/api/kinds/scheduling/priority-class.ts"
import type { Secret } from "../../../core/api/kinds/core/secret.ts"
import type { ServiceCIDR } from "../../../core/api/kinds/networking/service-cidr.ts"
import type { Served } from "../../../core/api/meta.ts"
import { byText } from "../../../core/api/go-json.ts"
import { bytesIn } from "../../../core/base/base64.ts"
import { plainDescriber, type Describer } from "./describer.ts"
import { conditionLines, headLines, mapText, metaLines, selectorOf } from "./text.ts"

/** The decoded length of a base64 string, in bytes. */
const bytesOf = (base64: string): number =>
  Math.floor((base64.length * 3) / 4) - (base64.endsWith("==") ? 2 : base64.endsWith("=") ? 1 : 0)

const configMapDescriber = plainDescriber<ConfigMap>(
  "ConfigMap",
  "",
  true,
  ({ data = {}, binaryData = {}, ...object }) => [
    ...headLines(object),
    ...metaLines(object),
    "",
    "Data",
    "====",
    ...Object.keys(data)
      .toSorted(byText)
      .flatMap((key) => [`${key}:`, "----", data[key] ?? "", ""]),
    "",
    "BinaryData",
    "====",
    ...Object.keys(binaryData)
      .toSorted(byText)
      .map((key) => `${key}: ${bytesOf(binaryData[key] ?? "")} bytes`),
    "",
  ],
)

const secretDescriber = plainDescriber<Secret>("Secret", "", false, ({ type, data = {}, ...object }) => [
  ...headLines(object),
  ...metaLines(object),
  "",
  `Type:\t${type ?? ""}`,
  "",
  "Data",
  "====",
  ...Object.keys(data)
    .toSorted(byText)
    .map((key) =>
      key === "token" && type === "kubernetes.io/service-account-token"
        ? `token:\t${bytesIn(data[key] ?? "")}`
        : `${key}:\t${bytesOf(data[key] ?? "")} bytes`,
    ),
])

const serviceAccountDescriber = plainDescriber<Served<IServiceAccount>>("ServiceAccount", "", true, (account) => {
  const secrets = (account.imagePullSecrets ?? []).map(({ name = "" }) => name)
  const title = "Image pull secrets:"
  return [
    ...headLines(account),
    ...metaLines(account),
    ...(secrets.length === 0
      ? [`${title}\t<none>`]
      : secrets.map((name, i) => `${i === 0 ? title : " ".repeat(title.length)}\t${name}`)),
  ]
})

const priorityClassDescriber = plainDescriber<PriorityClass>(
  "PriorityClass",
  "scheduling.k8s.io",
  true,
  ({ metadata, value, globalDefault = false, preemptionPolicy = "", description = "" }) => [
    `Name:\t${metadata.name}`,
    `Value:\t${value}`,
    `GlobalDefault:\t${globalDefault}`,
    `PreemptionPolicy:\t${preemptionPolicy}`,
    `Description:\t${description}`,
    `Annotations:\t${mapText(metadata.annotations)}`,
  ],
)

const ipAddressDescriber = plainDescriber<IPAddress>("IPAddress", "networking.k8s.io", true, (address) => {
  const parent = address.spec?.parentRef
  return [
    `Name:\t${address.metadata.name}`,
    ...metaLines(address),
    ...(parent
      ? [
          "Parent Reference:",
          `  Group:\t${parent.group ?? ""}`,
          `  Resource:\t${parent.resource}`,
          `  Namespace:\t${parent.namespace ?? ""}`,
          `  Name:\t${parent.name}`,
        ]
      : []),
  ]
})

const serviceCidrDescriber = plainDescriber<ServiceCIDR>("ServiceCIDR", "networking.k8s.io", true, (range) => {
  const conditions = range.status?.conditions ?? []
  return [
    `Name:\t${range.metadata.name}`,
    ...metaLines(range),
    `CIDRs:\t${(range.spec?.cidrs ?? []).join(", ")}`,
    ...(conditions.length === 0 ? [] : ["Status:", "Conditions:", ...conditionLines(conditions)]),
  ]
})

const disruptionBudgetDescriber = plainDescriber<Served<IPodDisruptionBudget>>(
  "PodDisruptionBudget",
  "policy",
  true,
  ({ spec, status, ...object }) => [
    ...headLines(object),
    ...(spec?.minAvailable !== undefined
      ? [`Min available:\t${spec.minAvailable}`]
      : spec?.maxUnavailable !== undefined
        ? [`Max unavailable:\t${spec.maxUnavailable}`]
        : []),
    `Selector:\t${spec?.selector ? selectorOf(spec.selector) : "<unset>"}`,
    "Status:",
    `    Allowed disruptions:\t${status?.disruptionsAllowed ?? 0}`,
    `    Current:\t${status?.currentHealthy ?? 0}`,
    `    Desired:\t${status?.desiredHealthy ?? 0}`,
    `    Total:\t${status?.expectedPods ?? 0}`,
  ],
)

export const plainDescribers: readonly Describer[] = [
  disruptionBudgetDescriber,
  configMapDescriber,
  secretDescriber,
  serviceAccountDescriber,
  priorityClassDescriber,
  ipAddressDescriber,
  serviceCidrDescriber,
]
