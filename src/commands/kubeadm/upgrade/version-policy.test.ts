import { expect, test } from "vitest"
import { skewErrors } from "./version-policy.ts"

const release = (minor: number, patch = 1) => ({ minor, patch })
const containing = (texts: readonly string[]): unknown[] => texts.map((text): unknown => expect.stringContaining(text))

test.each([
  { cluster: 35, target: release(36, 0) },
  { cluster: 36, target: release(36, 1) },
  { cluster: 36, target: release(36, 2), skippable: ["Upgrade kubeadm first"] },
  { cluster: 34, target: release(36), mandatory: ["upgrade only 1 minor version"] },
  { cluster: 37, target: release(36) },
  { cluster: 38, target: release(36), mandatory: ["downgrade only 1 minor version"] },
  { cluster: 36, target: release(37), mandatory: ["(37 > 36)"] },
  { cluster: 35, target: release(35), skippable: ["can only be used"] },
  { cluster: 35, target: release(34), mandatory: ["minimum supported"], skippable: ["can only be used"] },
  { cluster: 35, target: release(36), kubelets: [32, 32, 33], skippable: ["these versions [v1.32.1]"] },
])(
  "kubeadm 1.36.1 from 1.$cluster to $target",
  ({ cluster, target, kubelets = [], mandatory = [], skippable = [] }) => {
    const versions = {
      cluster: release(cluster),
      kubeadm: release(36),
      kubelets: kubelets.map((minor) => release(minor)),
    }
    expect(skewErrors(target, versions)).toEqual({ mandatory: containing(mandatory), skippable: containing(skippable) })
  },
)
