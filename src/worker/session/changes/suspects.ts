// The choices for the question of what was at fault in an incident.
import { systemNamespaces } from "../../../core/base/addons.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { textAt } from "../../../core/base/json-path.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { qualifiedName } from "../../../world/changes/changes.ts"
import { newCommits } from "../../../world/changes/commits.ts"
import { isDeclared, storedObjects } from "../../../world/changes/objects.ts"
import { hasConsole } from "../../../world/cluster/hosts.ts"
import type { DiagnosisView } from "../../../world/scenarios/diagnosis-view.ts"
import { podOf } from "../../../world/scenarios/preserve/inventory.ts"
import { setupTime, type SuspectsListed } from "../../protocol/changes.ts"
import { writersOf } from "../../../world/changes/writers.ts"

/**
 * The incident's commits, the objects that were changed while it developed, every workload and every machine. The
 * last two are always there, so that their presence gives nothing away.
 */
export function suspectsIn(
  kernel: Kernel,
  startedAt: Micros,
  { culprits }: DiagnosisView,
): Omit<SuspectsListed, "type" | "id"> {
  const isSuspect = ([key, object]: readonly [string, JsonObject]): boolean => {
    if (object["kind"] === "Node") return false
    if (culprits.some((culprit) => culprit.type === "object" && culprit.key === key)) return true
    if (!isDeclared(object)) return false
    const { manager = "", at = 0 } = writersOf(object, kernel.setup.epochMicros).at(-1) ?? {}
    const isSystem = systemNamespaces.includes(textAt(object, "metadata", "namespace"))
    const isChanged = at > startedAt + setupTime && (manager.startsWith("kubectl") || !isSystem)
    return isChanged || (podOf(object) !== undefined && !isSystem)
  }
  return {
    commits: newCommits(undefined, kernel)
      .filter(({ repository }) => isCloned(repository, kernel))
      .map(({ id, subject }) => ({ id, subject }))
      .toReversed(),
    objects: [...storedObjects(kernel)]
      .filter(isSuspect)
      .map(([key, object]) => ({ key, kind: textAt(object, "kind"), name: qualifiedName(object) }))
      .toSorted((a, b) => a.kind.localeCompare(b.kind, "en") || a.name.localeCompare(b.name, "en")),
    machines: kernel.hosts.flatMap(({ spec, removed }) => (hasConsole(spec) && !removed ? [spec.name] : [])),
  }
}

/** The Git server also has sample repositories. The learner has a clone of the incident's own. */
const isCloned = (repository: string, { hosts }: Kernel): boolean =>
  hosts.some(({ disk }) => disk.view.has(`/home/learner/${repository}/.git/HEAD`))
