import type { IHorizontalPodAutoscaler } from "kubernetes-models/autoscaling/v2"
import type { Served } from "../../../core/api/meta.ts"
import { plainDescriber } from "./describer.ts"
import { dateText, headLines, metaLines, type Lines } from "./text.ts"

type Autoscaler = Served<IHorizontalPodAutoscaler>
type Spec = NonNullable<Autoscaler["spec"]>
type Metric = NonNullable<Spec["metrics"]>[number]
type Current = NonNullable<NonNullable<Autoscaler["status"]>["currentMetrics"]>[number]
type Rules = NonNullable<Spec["behavior"]>["scaleUp"]

export const autoscalerDescriber = plainDescriber<Autoscaler>(
  "HorizontalPodAutoscaler",
  "autoscaling",
  true,
  (autoscaler) => {
    const { spec, status } = autoscaler
    const { kind, name } = spec?.scaleTargetRef ?? { kind: "", name: "" }
    const conditions = status?.conditions ?? []
    return [
      ...headLines(autoscaler),
      ...metaLines(autoscaler),
      `CreationTimestamp:\t${dateText(autoscaler.metadata.creationTimestamp)}`,
      `Reference:\t${kind}/${name}`,
      "Metrics:\t( current / target )",
      ...(spec?.metrics ?? []).map((metric, i) => `  ${metricText(metric, status?.currentMetrics?.[i])}`),
      `Min replicas:\t${spec?.minReplicas ?? "<unset>"}`,
      `Max replicas:\t${spec?.maxReplicas ?? 0}`,
      ...(spec?.behavior
        ? [
            "Behavior:",
            ...ruleLines("Scale Up", spec.behavior.scaleUp),
            ...ruleLines("Scale Down", spec.behavior.scaleDown),
          ]
        : []),
      `${kind} pods:\t${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`,
      ...(conditions.length === 0
        ? []
        : [
            "Conditions:",
            "  Type\tStatus\tReason\tMessage",
            "  ----\t------\t------\t-------",
            ...conditions.map(
              ({ type, status: holds, reason = "", message = "" }) => `  ${type}\t${holds}\t${reason}\t${message}`,
            ),
          ]),
    ]
  },
)

function ruleLines(title: string, rules: Rules): Lines {
  if (!rules) return []
  const { stabilizationWindowSeconds: window, selectPolicy = "Max", policies = [] } = rules
  return [
    `  ${title}:`,
    ...(window === undefined ? [] : [`    Stabilization Window: ${window} seconds`]),
    ...(policies.length === 0
      ? []
      : [
          `    Select Policy: ${selectPolicy}`,
          "    Policies:",
          ...policies.map(
            ({ type, value, periodSeconds }) =>
              `      - Type: ${type}\tValue: ${value}\tPeriod: ${periodSeconds} seconds`,
          ),
        ]),
  ]
}

const unknown = "<unknown>"

/** Formats a metric with its current and target values. */
function metricText(
  { type, resource, containerResource, pods, object, external }: Metric,
  current: Current | undefined,
): string {
  if (resource) return `resource ${resource.name} on pods${amountText(resource.target, current?.resource?.current)}`
  if (containerResource)
    return `resource ${containerResource.name} of container "${containerResource.container}" on pods${amountText(containerResource.target, current?.containerResource?.current)}`
  if (pods)
    return `"${pods.metric.name}" on pods:\t${current?.pods?.current.averageValue ?? unknown} / ${pods.target.averageValue ?? ""}`
  if (object)
    return `"${object.metric.name}" on ${object.describedObject.kind}/${object.describedObject.name} ${valueText(object.target, current?.object?.current)}`
  return external
    ? `"${external.metric.name}" ${valueText(external.target, current?.external?.current)}`
    : `<unknown metric type "${type}">`
}

type Target = NonNullable<Metric["resource"]>["target"]
type CurrentValue = NonNullable<Current["resource"]>["current"] | undefined

function amountText(target: Target, current: CurrentValue): string {
  if (target.averageValue !== undefined) return `:\t${current?.averageValue ?? unknown} / ${target.averageValue}`
  const share =
    current?.averageUtilization === undefined
      ? unknown
      : `${current.averageUtilization}% (${current.averageValue ?? "0"})`
  return `  (as a percentage of request):\t${share} / ${target.averageUtilization === undefined ? "<auto>" : `${target.averageUtilization}%`}`
}

const valueText = (target: Target, current: CurrentValue): string =>
  target.averageValue === undefined
    ? `(target value):\t${current?.value ?? unknown} / ${target.value ?? ""}`
    : `(target average value):\t${current?.averageValue ?? unknown} / ${target.averageValue}`
