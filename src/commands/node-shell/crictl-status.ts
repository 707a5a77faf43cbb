// The output of `crictl stats` and `crictl info`.
import type { Json } from "../../core/base/json.ts"
import { hasCniConfig } from "../../machine/config/cni.ts"
import { lastSampleAt } from "../../machine/containers/resources/counters.ts"
import type { RuntimeContainer } from "../../machine/containers/runtime/records.ts"
import { usedBy } from "../../kubernetes/kubelet/server/summary.ts"
import type { Context } from "../../core/sim/types.ts"
import { formatSize } from "./crictl-table.ts"

const nanoCoresPerPercent = 1e7

/** The CPU % and MEM columns, at the last sample. */
export function usageCells(context: Context, container: RuntimeContainer): readonly string[] {
  const { nanos = 0, bytes = 0 } = usedBy(context, container, lastSampleAt(context.now)) ?? {}
  return [(nanos / nanoCoresPerPercent).toFixed(2), formatSize(bytes)]
}

const noNetwork = {
  message: "Network plugin returns error: cni plugin not initialized",
  reason: "NetworkPluginNotReady",
  status: false,
}

/** The conditions of a runtime that responds. */
export function runtimeStatus({ disk }: Context): Json {
  const ready = { message: "", reason: "", status: true }
  const network = hasCniConfig(disk) ? ready : noNetwork
  return {
    config: "not simulated",
    status: {
      conditions: [
        { ...ready, type: "RuntimeReady" },
        { ...network, type: "NetworkReady" },
      ],
    },
  }
}
