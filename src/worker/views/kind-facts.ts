import type { Kind } from "../../core/api/kind.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import type { KindFacts } from "../protocol/protocol.ts"
import { isPreferred } from "../../core/api/type-names.ts"

/** Describes every watchable built-in kind for the page. */
export function kindFacts(): readonly KindFacts[] {
  return builtinRegistry.kinds
    .filter((kind, _index, all) => kind.verbs.includes("watch") && isPreferred(kind, all))
    .map(factsOf)
}

function factsOf(kind: Kind): KindFacts {
  const { group, version, plural, namespaced, shortNames, subresources, simulated, what } = kind
  return {
    kind: kind.kind,
    group,
    version,
    plural,
    namespaced,
    shortNames,
    scalable: subresources.includes("scale"),
    restartable: restartable.includes(`${group}/${kind.kind}`),
    simulated,
    what,
  }
}

/** The kinds that `kubectl rollout restart` accepts: workloads that replace their Pods when the template changes. */
const restartable: readonly string[] = ["apps/Deployment", "apps/DaemonSet", "apps/StatefulSet"]
