// The version skew policy, as kubeadm enforces it. https://kubernetes.io/releases/version-skew-policy/
import { compareReleases, formatRelease, type Release } from "../../../core/base/release.ts"

const kubeletSkewMax = 3

export interface Versions {
  readonly cluster: Release
  readonly kubeadm: Release
  readonly kubelets: readonly Release[]
}

export interface SkewErrors {
  readonly mandatory: readonly string[]
  /** The errors that `--force` overrides. */
  readonly skippable: readonly string[]
}

export function skewErrors(target: Release, { cluster, kubeadm, kubelets }: Versions): SkewErrors {
  const specified = `Specified version to upgrade to "${formatRelease(target)}"`
  const when = (condition: boolean, message: string): readonly string[] => (condition ? [message] : [])
  const tooOld = [...new Set(kubelets.filter(({ minor }) => target.minor > minor + kubeletSkewMax).map(formatRelease))]
  return {
    mandatory: [
      ...when(
        target.minor < kubeadm.minor - 1,
        `${specified} is equal to or lower than the minimum supported version "${formatRelease(cluster)}". Please specify a higher version to upgrade to`,
      ),
      ...when(
        target.minor > cluster.minor + 1,
        `${specified} is too high; kubeadm can upgrade only 1 minor version at a time`,
      ),
      ...when(
        target.minor < cluster.minor - 1,
        `Specified version to downgrade to "${formatRelease(target)}" is too low; kubeadm can downgrade only 1 minor version at a time`,
      ),
      ...when(
        target.minor > kubeadm.minor,
        `${specified} is at least one minor release higher than the kubeadm minor release (${target.minor} > ${kubeadm.minor}). Such an upgrade is not supported`,
      ),
    ],
    skippable: [
      ...when(
        target.minor === kubeadm.minor && compareReleases(kubeadm, target) < 0,
        `${specified} is higher than the kubeadm version "${formatRelease(kubeadm)}". Upgrade kubeadm first using the tool you used to install kubeadm`,
      ),
      ...when(
        kubeadm.minor > target.minor,
        `Kubeadm version ${formatRelease(kubeadm)} can only be used to upgrade to Kubernetes version 1.${kubeadm.minor}`,
      ),
      ...when(
        tooOld.length > 0,
        `There are kubelets in this cluster that are too old that have these versions [${tooOld.join(" ")}]`,
      ),
    ],
  }
}
