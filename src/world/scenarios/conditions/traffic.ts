// The function that reads a stream of user traffic.
import type { JsonObject } from "../../../core/base/json.ts"
import { asText, type Vocabulary } from "../../../core/cel/compile.ts"
import type { RecordType } from "../../../core/cel/types.ts"
import { NoValue } from "../../../core/cel/values.ts"
import type { EvalContext, TrafficStats } from "./eval-context.ts"
import { recentTraffic } from "./recent-traffic.ts"

const trafficType: RecordType = {
  name: "traffic",
  fields: { sent: "int", succeeded: "int", failed: "int", success: "double", p50: "duration", p99: "duration" },
}

export const trafficFunctions: Vocabulary<EvalContext>["functions"] = {
  traffic: {
    takes: ["string", "duration"],
    optional: 1,
    gives: trafficType,
    run(evalContext, stream = "", window) {
      const name = asText(stream)
      const stats = window === undefined ? evalContext.traffic(name) : recentTraffic(evalContext.reader, name, window)
      if (!stats) return new NoValue(`no traffic named ${name} has started`)
      if (stats.succeeded + stats.failed === 0 && window !== undefined)
        return new NoValue(`no request of ${name} ended in that time`)
      return fieldsOf(evalContext, name, stats, window === undefined)
    },
  },
}

/** An expression that reads a field whose value is NaN gets `Unmeasured`. */
function fieldsOf(
  { standIns = {}, sampleSizeMin = 0, omitsUnmeasured, onPercentile }: EvalContext,
  name: string,
  { sent, succeeded, failed, latencyAt }: TrafficStats,
  isGrowing: boolean,
): JsonObject {
  const finished = succeeded + failed
  const isSmallSample = finished < sampleSizeMin
  const percentileAt = (permille: number): number => {
    const latency = latencyAt(permille)
    if (latency === undefined) return isSmallSample && isGrowing ? 0 : (standIns.latency ?? NaN)
    onPercentile?.(name, failed)
    return latency
  }
  const counts = {
    sent,
    succeeded,
    failed: finished > 0 || isSmallSample ? failed : (standIns.failed ?? 0),
    success: isSmallSample ? 1 : finished > 0 ? succeeded / finished : (standIns.success ?? NaN),
  }
  if (succeeded === 0 && omitsUnmeasured)
    return Object.fromEntries(Object.entries(counts).filter(([, count]) => !Number.isNaN(count)))
  return {
    ...counts,
    // Getters, so that percentiles are computed only when they are read.
    get p50() {
      return percentileAt(500)
    },
    get p99() {
      return percentileAt(990)
    },
  }
}
