import type { IHorizontalPodAutoscaler } from "kubernetes-models/autoscaling/v2"
import type { ColumnOptions } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { ageColumn, nameColumn } from "../columns.ts"

type Autoscaler = Served<IHorizontalPodAutoscaler>
type Spec = NonNullable<NonNullable<Autoscaler["spec"]>["metrics"]>[number]
type Current = NonNullable<NonNullable<Autoscaler["status"]>["currentMetrics"]>[number]

interface Amount {
  readonly averageValue?: string | number
  readonly value?: string | number
  readonly averageUtilization?: number
}

const unknown = "<unknown>"
const percent = (value: number | undefined, otherwise: string): string =>
  value === undefined ? otherwise : `${value}%`

/** Formats an Object or External metric as "30/10", with " (avg)" if the target is an average. */
function counted(target: Amount = {}, current: Amount = {}): string {
  return target.averageValue === undefined
    ? `${current.value ?? unknown}/${target.value ?? "<nil>"}`
    : `${current.averageValue ?? unknown}/${target.averageValue} (avg)`
}

/** Formats a resource metric, such as "cpu: 5%/80%". */
function used(name: string, target: Amount = {}, current: Amount = {}): string {
  if (target.averageValue !== undefined) return `${name}: ${current.averageValue ?? unknown}/${target.averageValue}`
  return `${name}: ${percent(current.averageUtilization, unknown)}/${percent(target.averageUtilization, "<auto>")}`
}

function metricText(spec: Spec, now: Current | undefined): string {
  switch (spec.type) {
    case "External":
      return counted(spec.external?.target, now?.external?.current)
    case "Object":
      return counted(spec.object?.target, now?.object?.current)
    case "Pods":
      return `${now?.pods?.current?.averageValue ?? unknown}/${spec.pods?.target.averageValue ?? "<nil>"}`
    case "Resource":
      return used(spec.resource?.name ?? "", spec.resource?.target, now?.resource?.current)
    case "ContainerResource":
      return used(spec.containerResource?.name ?? "", spec.containerResource?.target, now?.containerResource?.current)
    default:
      return "<unknown type>"
  }
}

const shownMax = 2

function targetsOf({ spec, status }: Autoscaler): string {
  const texts = (spec?.metrics ?? []).map((metric, i) => metricText(metric, status?.currentMetrics?.[i]))
  if (texts.length === 0) return "<none>"
  return texts.slice(0, shownMax).join(", ") + (texts.length > shownMax ? ` + ${texts.length - shownMax} more...` : "")
}

/** The columns of `kubectl get hpa`. */
export const autoscalerColumns: readonly ColumnOptions<Autoscaler>[] = [
  nameColumn,
  { name: "Reference", of: ({ spec }) => `${spec?.scaleTargetRef.kind ?? ""}/${spec?.scaleTargetRef.name ?? ""}` },
  { name: "Targets", of: targetsOf },
  { name: "MinPods", of: ({ spec }) => (spec?.minReplicas === undefined ? "<unset>" : String(spec.minReplicas)) },
  { name: "MaxPods", of: ({ spec }) => spec?.maxReplicas ?? 0 },
  { name: "Replicas", of: ({ status }) => status?.currentReplicas ?? 0 },
  ageColumn,
]
