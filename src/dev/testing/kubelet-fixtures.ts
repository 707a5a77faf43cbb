import type { ContainerStatus, Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { Micros } from "../../core/base/time.ts"
import type { RuntimeContainer, RuntimePod, Sandbox } from "../../machine/containers/runtime/records.ts"

/** A container status as upstream's test tables write it, with Go's field names. */
export interface TableStatus {
  readonly ID: string
  readonly Name: string
  readonly State: RuntimeContainer["state"]
  readonly ExitCode: number
  readonly Hash?: number
  readonly RestartCount?: number
  readonly Image?: string
  readonly ImageRef?: string
  readonly Reason?: string
  readonly Message?: string
  readonly StartedAt?: string
  readonly FinishedAt?: string
  readonly User?: {
    readonly Linux?: { readonly UID: number; readonly GID: number; readonly SupplementalGroups: number[] }
  }
}

export interface TablePodStatus {
  readonly ContainerStatuses?: readonly TableStatus[]
  readonly SandboxStatuses?: readonly {
    readonly id?: string
    readonly state?: number
    readonly metadata?: { readonly attempt?: number }
    readonly network?: { readonly ip?: string }
  }[]
}

/** Completes a Pod from a test table with the fields that the table omits. */
export function podOf(pod: Partial<Pod> & { spec?: Partial<Pod["spec"]> }): Pod {
  return {
    ...pod,
    metadata: pod.metadata ?? { name: "" },
    status: pod.status ?? {},
    spec: { restartPolicy: "Always", ...pod.spec, containers: pod.spec?.containers ?? [] },
  } as Pod
}

/**
 * Converts the Pod status from an upstream test table to the container runtime's view of the Pod. Timestamps are not
 * parsed: each is appended to `times` and stored as its index there.
 */
export function runtimeOf(status: TablePodStatus | undefined, times: string[] = []): RuntimePod {
  const timed = (key: "startedAt" | "finishedAt", text: string | undefined): Partial<RuntimeContainer> =>
    text === undefined ? {} : { [key]: (times.push(text) - 1) as Micros }
  return {
    sandboxes: (status?.SandboxStatuses ?? []).map(({ id, state, metadata, network }): Sandbox => ({
      pid: 1020,
      id: id ?? "",
      name: "",
      namespace: "",
      attempt: metadata?.attempt ?? 0,
      ready: (state ?? 0) === 0,
      ip: network?.ip ?? "",
      createdAt: 0 as Micros,
    })),
    containers: (status?.ContainerStatuses ?? []).map((each): RuntimeContainer => ({
      id: each.ID,
      name: each.Name,
      state: each.State,
      exitCode: each.ExitCode,
      reason: each.Reason ?? "",
      message: each.Message ?? "",
      asked: String(each.Hash ?? ""),
      image: each.Image ?? "",
      imageRef: each.ImageRef ?? "",
      restartCount: each.RestartCount ?? 0,
      createdAt: 0 as Micros,
      ...(each.User?.Linux && {
        user: { uid: each.User.Linux.UID, gid: each.User.Linux.GID, groups: each.User.Linux.SupplementalGroups },
      }),
      ...timed("startedAt", each.StartedAt),
      ...timed("finishedAt", each.FinishedAt),
    })),
  }
}

/** A container status without the fields that upstream's test tables omit: an empty `lastState`, and `started`. */
export function bareStatus({ started: _started, lastState, ...rest }: ContainerStatus): object {
  return { ...rest, ...(lastState && Object.keys(lastState).length > 0 ? { lastState } : {}) }
}
