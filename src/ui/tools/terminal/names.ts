import type { KindFacts } from "../../../worker/protocol/protocol.ts"
import type { Names } from "./links.ts"

interface Keyed {
  keys(): Iterable<string>
}

/** The cluster's kinds and objects, whose names are recognized in terminal output. */
export interface Named {
  readonly kinds: readonly Pick<KindFacts, "kind" | "group" | "plural" | "shortNames">[]
  /** By key: "pods/default/web-1", "deployments/default/web". */
  readonly pods: Keyed
  readonly resources: Keyed
  /** The Nodes by name, each with the machine that represents it in the diagram. */
  readonly nodes: ReadonlyMap<string, { readonly host: string }>
}

/** Indexes the cluster's objects by name. */
export function namesOf({ kinds, pods, resources, nodes }: Named): Names {
  const plurals = new Map(
    kinds.flatMap(({ kind, group, plural, shortNames }) =>
      [kind.toLowerCase(), plural, ...shortNames].flatMap((name) => [
        [name, plural] as const,
        [`${name}.${group}`, plural] as const,
      ]),
    ),
  )
  const byName = new Map<string, string[]>()
  for (const key of [...pods.keys(), ...resources.keys()]) {
    const name = key.slice(key.lastIndexOf("/") + 1)
    byName.set(name, [...(byName.get(name) ?? []), key])
  }
  return {
    isKind: (name) => plurals.has(name),
    find(name, kind, namespace) {
      const plural = kind === undefined ? undefined : plurals.get(kind)
      if (plural === "nodes" || (kind === undefined && nodes.has(name))) return nodes.get(name)?.host
      const found = (byName.get(name) ?? []).filter(
        (key) =>
          (plural === undefined || key.startsWith(`${plural}/`)) &&
          (namespace === undefined || key.split("/").length < 3 || key.split("/")[1] === namespace),
      )
      return found.length === 1
        ? found[0]
        : found.find((key) => plural !== undefined && key.split("/")[1] === "default")
    },
  }
}
