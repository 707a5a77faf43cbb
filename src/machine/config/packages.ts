import { simulatedRelease, type Release } from "../../core/base/release.ts"
import type { Disk } from "../../core/sim/types.ts"

/** The Debian packages of Kubernetes that every node has. */
export const packageNames = ["kubeadm", "kubectl", "kubelet"] as const
export type PackageName = (typeof packageNames)[number]

export interface InstalledPackage {
  readonly release: Release
  /** Set by `apt-mark hold`. */
  readonly held: boolean
}

const preinstalled: InstalledPackage = Object.freeze({ release: simulatedRelease, held: true })

/** Where a node's disk records a package that differs from the preinstalled one. */
export const packageKey = (name: PackageName): string => `dpkg/${name}`

export const installedPackage = (disk: Pick<Disk, "read">, name: PackageName): InstalledPackage =>
  (disk.read(packageKey(name)) as InstalledPackage | undefined) ?? preinstalled

/** The minor releases whose package lists `apt-get update` fetched last. */
export const packageListsKey = "apt/lists"

export const listedMinors = (disk: Pick<Disk, "read">): readonly number[] =>
  (disk.read(packageListsKey) as readonly number[] | undefined) ?? [simulatedRelease.minor]

export const sourcesFolder = "/etc/apt/sources.list.d"

/** Kubernetes has one package repository for each minor release. */
export const repositoryOf = (minor: number): string => `https://pkgs.k8s.io/core:/stable:/v1.${minor}/deb`

/** The disk entries of a node on which the packages of that release are installed and held. */
export function packageFiles(release: Release): Readonly<Record<string, unknown>> {
  const keyring = "/etc/apt/keyrings/kubernetes-apt-keyring.gpg"
  const sources = {
    [`${sourcesFolder}/kubernetes.list`]: `deb [signed-by=${keyring}] ${repositoryOf(release.minor)}/ /\n`,
  }
  if (release.minor === simulatedRelease.minor && release.patch === simulatedRelease.patch) return sources
  const installed: InstalledPackage = { release, held: true }
  return {
    ...sources,
    [packageListsKey]: [release.minor],
    ...Object.fromEntries(packageNames.map((name) => [packageKey(name), installed])),
  }
}
