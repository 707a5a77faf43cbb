import { seconds } from "../../../../core/base/time.ts"
import { dd as copyBytes, endlessBytes, parseCopy } from "../../../shell/commands/dd.ts"
import { deviceText, endlessDeviceOf } from "../../../shell/devices.ts"
import type { Command } from "./contract.ts"

const copiedBytesPerSecond = 8e9

/** In a container, `dd` from an endless device into /dev/null uses a CPU. */
export const dd: Command = (args, ctx) => {
  const copy = parseCopy(args)
  if ("type" in copy || copy.output !== "/dev/null" || !endlessDeviceOf(deviceText(copy.input)))
    return copyBytes(args, ctx)
  const bytes = Math.min(endlessBytes, copy.bytesMax)
  const until = { micros: seconds(bytes / copiedBytesPerSecond), argv: ["printf", "%s", copy.report(bytes)] }
  return {
    type: "load",
    load: { threads: 1, bytes: copy.blockBytes },
    output: "",
    ...(copy.bytesMax < Infinity ? { until } : {}),
  }
}
