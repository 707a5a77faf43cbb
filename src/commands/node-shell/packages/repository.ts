import { compareReleases, releasesOf, type Release } from "../../../core/base/release.ts"
import { packageNames, type PackageName } from "../../../machine/config/packages.ts"
import { runtimePackageNames } from "../../../machine/config/runtimes.ts"
import type { NodeFacts } from "../operations.ts"

export const descriptions: Readonly<Record<PackageName, string>> = {
  kubeadm: "Command-line utility for administering a Kubernetes cluster",
  kubectl: "Command-line utility for interacting with a Kubernetes cluster",
  kubelet: "Node agent for Kubernetes clusters",
}

/** The exit code of apt's programs after an error. */
export const aptFailed = 100

export const isPackage = (name: string): name is PackageName => packageNames.some((known) => known === name)

export const otherPackage = (name: string): string =>
  `the package ${name} is not simulated; simulated packages: ${packageNames.join(", ")}; for apt-get install only: ${runtimePackageNames.join(", ")}`

/** "1.36.3-1.1" */
export const packageVersion = ({ minor, patch }: Release): string => `1.${minor}.${patch}-1.1`

/** The releases in the package lists that the node has fetched, newest first. */
export const listedReleases = ({ listedMinors }: NodeFacts): readonly Release[] =>
  listedMinors.flatMap(releasesOf).toSorted((a, b) => compareReleases(b, a))

/** The release that apt installs by default. It never downgrades unless a version is given. */
export function candidateOf(name: PackageName, node: NodeFacts): Release {
  const [newest] = listedReleases(node)
  const { release } = node.packages[name]
  return newest && compareReleases(newest, release) > 0 ? newest : release
}
