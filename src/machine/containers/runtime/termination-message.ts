import type { Container } from "../../../core/api/kinds/core/pod/types.ts"
import type { Disk } from "../../../core/sim/types.ts"
import { layerOf } from "../files/disk-layout.ts"
import { readLog } from "../log-lines.ts"
import type { TerminationMessageSource } from "./records.ts"

const messageMax = 4_096
const logMax = 2_048
const logLinesMax = 80

export const terminationMessageSourceOf = ({
  terminationMessagePath,
  terminationMessagePolicy,
}: Container): TerminationMessageSource =>
  Object.freeze({
    path: terminationMessagePath || "/dev/termination-log",
    fromLog: terminationMessagePolicy === "FallbackToLogsOnError",
  })

/** The termination message of an exited container. Upstream: getTerminationMessage in kuberuntime. */
export function terminationMessage(
  disk: Disk,
  container: string,
  { path, fromLog }: TerminationMessageSource,
  exitCode: number,
  epochMicros: number,
): string {
  const written = disk.read(layerOf(container) + path)
  if (typeof written === "string" && written !== "") return written.slice(-messageMax)
  if (!fromLog || exitCode === 0) return ""
  return readLog(disk, container, epochMicros, { tailLines: logLinesMax }).text.slice(-logMax)
}
