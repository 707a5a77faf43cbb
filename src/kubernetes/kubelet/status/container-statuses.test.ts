import { describe, expect, it } from "vitest"
import type { Micros } from "../../../core/base/time.ts"
import type { ContainerStatus, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { containerStatuses } from "./container-statuses.ts"
import { noRuntimePod, type RuntimeContainer } from "../../../machine/containers/runtime/records.ts"

const pod = { metadata: { name: "web" }, spec: { containers: [{ name: "web", image: "nginx" }] }, status: {} } as Pod
const ended = { terminated: { exitCode: 3, reason: "Error" } }
const record = (fields: Partial<RuntimeContainer>): RuntimeContainer =>
  ({
    id: "b",
    name: "web",
    state: "running",
    startedAt: 0 as Micros,
    exitCode: 0,
    reason: "",
    message: "",
    image: "nginx",
    imageRef: "nginx",
    restartCount: 0,
    ...fields,
  }) as RuntimeContainer
const before = (fields: Partial<ContainerStatus>): ContainerStatus => ({
  name: "web",
  containerID: "a",
  restartCount: 0,
  image: "nginx",
  imageID: "",
  ready: false,
  ...fields,
})

/** The restart count and the last exit code in the status of the only container. */
function reported(containers: readonly RuntimeContainer[], previous: ContainerStatus): readonly unknown[] {
  const input = {
    pod,
    runtime: { ...noRuntimePod, containers },
    timeOf: () => "now",
    failureOf: () => undefined,
    probes: { started: () => undefined, ready: () => undefined },
  }
  const [status] = containerStatuses(input, pod.spec.containers, [previous])
  return [status?.restartCount, status?.lastState?.terminated?.exitCode]
}

describe("a restarted container", () => {
  it.each([
    [
      "takes lastState from the previous instance in the runtime",
      [record({ restartCount: 1 }), record({ id: "a", state: "exited", exitCode: 4 })],
      before({ state: ended }),
      [1, 4],
    ],
    [
      "keeps the exit of an instance that the runtime lost, and counts it",
      [record({})],
      before({ state: ended }),
      [1, 3],
    ],
    [
      "keeps the lastState of the previous status",
      [record({})],
      before({ containerID: "b", restartCount: 2, lastState: ended, state: { running: {} } }),
      [2, 3],
    ],
    [
      "keeps its restart count when the runtime counts from zero again",
      [record({})],
      before({ restartCount: 5, state: { waiting: {} }, lastState: ended }),
      [5, 3],
    ],
  ] as const)("%s", (_what, containers, previous, expected) => {
    expect(reported(containers, previous)).toEqual(expected)
  })
})
