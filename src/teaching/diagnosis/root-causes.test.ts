import { describe, expect, test } from "vitest"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { yamlObject } from "../../dev/testing/yaml-object.ts"
import { missingImageError } from "../../machine/containers/runtime/errors.ts"
import { contextOf } from "./blockers.ts"
import { podCaseOf } from "./facts/pod-case.ts"
import { snapshotOfObjects } from "./facts/snapshot.ts"
import { causesOf } from "./root-causes.ts"
import { failedPull } from "./rules/pod/image.ts"

const image = "registry.example/unauthorized/credentials:timeout"
const pod = yamlObject("metadata: {name: web, namespace: shop}", `spec: {containers: [{name: web, image: "${image}"}]}`)
const it = podCaseOf(pod as Pod, contextOf(snapshotOfObjects(new Map())))

describe.each(["containerd", "cri-o", "docker"] as const)("a pull error of %s", (runtime) => {
  test.each([
    ["no tag", "cause/no-such-image"],
    ["no platform", "cause/no-platform"],
    ["no credentials", "cause/pull-denied"],
    ["bad credentials", "cause/pull-denied"],
    ["no registry", "cause/registry-down"],
  ] as const)("for %s means %s, whatever the image is called", (refusal, cause) => {
    const blocker = failedPull(it, missingImageError(runtime, image, refusal))
    expect(causesOf([blocker], []).map(({ say }) => say)).toEqual([cause])
  })
})
