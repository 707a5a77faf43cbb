// What the scenario runner does differently in an experiment.
import { deepFreeze } from "../../core/base/freeze.ts"
import { textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { Table } from "../../core/base/table.ts"
import { seconds } from "../../core/base/time.ts"
import type { Measurement } from "./run-state.ts"
import type { ClusterReader, EtcdReader } from "./conditions/cluster-reader.ts"
import { samplePending } from "./conditions/sampled.ts"
import { valueIn } from "./conditions/vocabulary.ts"
import type { RunContext } from "./run-context.ts"
import { noteResult } from "./warnings.ts"
import { byText } from "../../core/api/go-json.ts"
import type { ExperimentPlan, Measure } from "./script/experiment-plan.ts"

/** A long run is sampled less often than at every tick, and also whenever one of its conditions changes. */
const regularSamples = 300
const samplesMax = 1_000
const textLengthMax = 100

const shortened = (text: string): string => (text.length > textLengthMax ? `${text.slice(0, textLengthMax)}…` : text)

export function takeMeasurements(ctx: RunContext, { duration, measures }: ExperimentPlan): void {
  const { runState, context, evalContext, scenario } = ctx
  const measurements = (runState.measurements ??= new Table<number, Measurement>())
  const [, last] = measurements.last() ?? []
  const slotOf = (at: number): number => Math.floor(((at - (runState.startedAt ?? 0)) * regularSamples) / duration)
  const hasChanged = ({ expression }: Measure, i: number): boolean => {
    if (expression.type !== "bool" || measurements.size >= samplesMax) return false
    const result = expression.run({ ...evalContext, omitsUnmeasured: true }, valueIn(evalContext), scenario.fuel)
    return "value" in result && result.value !== last?.values[i]
  }
  const isDue = !last || slotOf(context.now) > slotOf(last.at) || measures.some(hasChanged)
  if (!isDue || measures.length === 0) return
  const leftOut: Record<number, Record<string, number>> = {}
  const values = measures.map(({ type, expression }, i) => {
    const onPercentile = (stream: string, failed: number): void => {
      leftOut[i] = { ...leftOut[i], [stream]: failed }
    }
    // A plot of failed requests starts at 0. As a result, that number would say that all went well.
    const standIns = type === "plot" ? {} : { failed: NaN }
    const measuring = { ...evalContext, omitsUnmeasured: true, standIns, onPercentile }
    const result = expression.run(measuring, valueIn(evalContext), scenario.fuel)
    if ("error" in result && result.error === samplePending) return last?.values[i] ?? null
    noteResult(runState, expression.path, "error" in result ? result.error : undefined)
    if ("error" in result) return null
    const { value } = result
    if (typeof value === "boolean") return value
    if (typeof value !== "number") return shortened(expression.text(value).trim())
    return expression.type === "duration" ? value / seconds(1) : Number.isFinite(value) ? value : null
  })
  measurements.set(context.now, deepFreeze({ at: context.now, values, leftOut }))
}

/**
 * Lists Pods by node instead of by name. A setting in a Pod template changes the names, and a fault must still pick
 * the same replica in every run.
 */
export function withPodsByNode(reader: ClusterReader): ClusterReader {
  const { store } = reader
  if (!store) return reader
  const nodeOf = (pod: JsonObject): string => textAt(pod, "spec", "nodeName")
  const objects: EtcdReader["objects"] = (kind, namespace) => {
    const all = store.objects(kind, namespace)
    return kind.kind === "Pod" ? all.toSorted((a, b) => byText(nodeOf(a), nodeOf(b))) : all
  }
  return { ...reader, store: { ...store, objects } }
}
