import { expect, test } from "vitest"
import { hasOutdatedImageError } from "../../../core/api/images/outdated-error.ts"
import { missingImageError } from "./errors.ts"

test.each(["containerd", "cri-o", "docker"] as const)("a pull error of %s is outdated by another image", (runtime) => {
  const message = missingImageError(runtime, "docker.io/library/nginx:1.277", "no tag")
  const status = { name: "web", state: { waiting: { reason: "ErrImagePull", message } } }
  const isOutdated = (image: string, reference = ""): boolean =>
    hasOutdatedImageError(
      { spec: { containers: [{ name: "web", image }], volumes: [{ image: { reference } }] } },
      status,
    )
  expect(isOutdated("nginx:1.277")).toBe(false)
  expect(isOutdated("nginx:1.27")).toBe(true)
  expect(isOutdated("nginx:1.27", "nginx:1.277")).toBe(false)
})
