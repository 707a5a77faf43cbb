import type { Description } from "./contract.ts"

/** The status of a controller that keeps a number of Pods ready. */
export const readyReplicas = (ready = 0, desired = 0): Description => ({
  status: { say: "ready", about: { ready, desired } },
  count: `${ready}/${desired}`,
  wanted: desired,
})

interface Condition {
  readonly type: string
  readonly status: string
  readonly message?: string
}

/** The message of a condition, if it has that status. */
export const conditionMessage = (
  conditions: readonly Condition[] | undefined,
  type: string,
  status: string,
): string | undefined =>
  conditions?.find((condition) => condition.type === type && condition.status === status)?.message

/** "nginx:1.27" for "docker.io/library/nginx:1.27@sha256:…". */
export const shortImage = (image = ""): string => image.replace(/@.*/, "").replace(/.*\//, "")

/** The first digits of the digest in a reference; "" if it has none. */
export const shortDigest = (reference = ""): string => /sha256:(\w{6})/.exec(reference)?.[1] ?? ""
