// The containers' logs as files under /var/log, in the CRI's format.
// https://kubernetes.io/docs/concepts/cluster-administration/logging/#log-location-node
import { readLog } from "../../machine/containers/log-lines.ts"
import { podsIn } from "../../machine/containers/runtime/records.ts"
import type { Context } from "../../core/sim/types.ts"

type Files = Readonly<Record<string, string>>

const logDirectory = "/var/log"

/**
 * Adds them to a system's files, by path. Each is generated when it is read. The files in /var/log/containers are links on a real node.
 * Logs do not keep the two output streams apart, so every line names stdout.
 */
export function withPodLogs(system: Files, { disk, epochMicros }: Context): Files {
  const files = { ...system }
  for (const [uid, { sandboxes, containers }] of podsIn(disk)) {
    const { name: pod, namespace } = sandboxes[0] ?? {}
    if (pod === undefined) continue
    for (const { id, name, restartCount } of containers) {
      const get = (): string =>
        readLog(disk, id, epochMicros, { timestamps: true }).text.replace(/^\S+ /gm, "$&stdout F ")
      const paths = [
        `pods/${namespace}_${pod}_${uid}/${name}/${restartCount}.log`,
        `containers/${pod}_${namespace}_${name}-${id.replace(/^.*\//, "")}.log`,
      ]
      for (const path of paths)
        Object.defineProperty(files, `${logDirectory}/${path}`, { get, enumerable: true, configurable: true })
    }
  }
  return files
}
