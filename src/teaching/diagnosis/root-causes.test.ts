import { describe, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { missingImageError } from "../../machine/containers/runtime/errors.ts"
import { causesOf } from "./root-causes.ts"
import { reason } from "./rule.ts"
import type { ClusterSnapshot } from "./facts/snapshot.ts"

const emptyCluster: ClusterSnapshot = {
  now: seconds(0),
  epochMicros: 0,
  machines: [],
  object: () => undefined,
  list: () => [],
  decision: () => undefined,
  refusal: () => undefined,
}

describe.each(["containerd", "cri-o", "docker"] as const)("a pull error of %s", (runtime) => {
  test.each([
    ["no tag", "cause/no-such-image"],
    ["no platform", "cause/no-platform"],
    ["no credentials", "cause/pull-denied"],
    ["bad credentials", "cause/pull-denied"],
    ["no registry", "cause/registry-down"],
  ] as const)("for %s means %s, whatever the image is called", (refusal, cause) => {
    const image = "registry.example/unauthorized/credentials:timeout"
    const blocker = reason("not/image", { image, message: missingImageError(runtime, image, refusal) }, "")
    expect(causesOf([blocker], [], emptyCluster).map(({ say }) => say)).toEqual([cause])
  })
})
