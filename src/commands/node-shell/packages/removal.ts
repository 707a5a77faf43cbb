// `apt-get remove` and `purge` for the container runtimes.
import { seconds } from "../../../core/base/time.ts"
import { containerdConfigPath, runtimePackages, type RuntimePackage } from "../../../machine/config/runtimes.ts"
import { print } from "../../../machine/terminal/effects.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { onNode, type NodeFacts } from "../operations.ts"

/** The installed packages that are requested or depend on one that is, dependents first. */
export const packagesToRemove = (requested: readonly string[], node: NodeFacts): readonly RuntimePackage[] =>
  node.runtimePackages
    .filter((name) => [name, ...runtimePackages[name].needs].some((each) => requested.includes(each)))
    .toReversed()

/** A runtime's images and records stay, as its directory below /var/lib does. */
export function* removeRuntimePackages(names: readonly RuntimePackage[], purges: boolean): NetworkRun<void> {
  for (const name of names) {
    const { unit, version } = runtimePackages[name]
    yield* print(`Removing ${name} (${version}) ...\n`)
    yield* onNode("setUnit", unit, "stop")
    yield { type: "sleep", micros: seconds(1) }
    yield* onNode("forgetRuntimePackage", name, purges)
    if (purges) yield* print(`Purging configuration files for ${name} (${version}) ...\n`)
    if (purges && name === "containerd.io") yield* onNode("remove", containerdConfigPath)
    yield* onNode("syncDisk")
  }
}
