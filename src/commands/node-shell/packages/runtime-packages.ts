// `apt-get install` for the container runtimes. Each has one version, and needs no repository to be added first.
import { seconds } from "../../../core/base/time.ts"
import {
  containerdConfigPath,
  defaultContainerdConfig,
  packagedContainerdConfig,
  runtimePackageNames,
  runtimePackages,
  type RuntimePackage,
} from "../../../machine/config/runtimes.ts"
import { print, readFile } from "../../../machine/terminal/effects.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { onNode, type NodeFacts } from "../operations.ts"

/** Debian's name for containerd.io. Unlike Docker's package, its configuration leaves the CRI plugin on. */
export const debianContainerd = "containerd"

export const isRuntimePackage = (name: string): name is RuntimePackage =>
  runtimePackageNames.some((known) => known === name)

/** The packages that must be installed for these, dependencies first. */
export const missingPackages = (requested: readonly RuntimePackage[], node: NodeFacts): readonly RuntimePackage[] =>
  [...new Set(requested.flatMap((name) => [...runtimePackages[name].needs, name]))].filter(
    (name) => !node.runtimePackages.includes(name),
  )

export function* installRuntimePackages(names: readonly RuntimePackage[], enablesCri: boolean): NetworkRun<void> {
  const configuration = enablesCri ? defaultContainerdConfig : packagedContainerdConfig
  for (const name of names) {
    const { unit, version, starts } = runtimePackages[name]
    yield* print(`Unpacking ${name} (${version}) ...\n`)
    yield { type: "sleep", micros: seconds(1) }
    // dpkg keeps a configuration file that is already there.
    if (name === "containerd.io" && typeof (yield* readFile(containerdConfigPath)) !== "string")
      yield { type: "keep", path: containerdConfigPath, text: configuration }
    yield* onNode("recordRuntimePackage", name)
    yield* onNode("syncDisk")
    yield* onNode("setUnit", unit, starts ? "start" : "stop")
    yield* print(`Setting up ${name} (${version}) ...\n`)
  }
}
