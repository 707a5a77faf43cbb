import { goQuote } from "../../../core/api/go-text.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject, WatchEvent } from "../../../core/api/meta.ts"
import { objectPath, queryText } from "../../../core/api/path.ts"
import { seconds } from "../../../core/base/time.ts"
import { printError, print, type Run } from "../../../machine/command-kit/effects.ts"
import type { Call } from "../command.ts"
import { compiledIn } from "../discovery.ts"
import { CommandError, reasonText, commandError } from "../../../machine/command-kit/errors.ts"
import { podRunningTimeout } from "../pods/pods-of.ts"
import { remove } from "../removal.ts"
import type { Target } from "../targets.ts"
import { watchUntil } from "../waiting.ts"
import { attachTo } from "./attach.ts"

/**
 * `kubectl run` with -i or --attach: attaches to the new Pod and, with --rm, deletes it afterwards. With
 * `--restart=Never`, kubectl then exits with the container's exit code. Upstream: RunOptions.Run.
 */
export function* runAttached(call: Call, created: ApiObject): Run<void> {
  const { name, namespace = "" } = created.metadata
  const target: Target = { kind: compiledIn("v1", "Pod"), namespace, name }
  const failure = yield* catchCommandError(attachAndWait(call, target, created))
  if (call.flags.bool("rm"))
    yield* remove(
      call,
      { ...target, source: "", document: undefined },
      { dryRun: "none", gracePeriod: -1, propagation: "Background", quiet: call.flags.bool("quiet") },
    )
  if (failure) throw failure
}

function* catchCommandError(run: Run<void>): Run<CommandError | undefined> {
  try {
    yield* run
    return undefined
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    return error
  }
}

const isFinished = ({ status }: Pod): boolean => status.phase === "Succeeded" || status.phase === "Failed"
const isReady = ({ status }: Pod): boolean =>
  status.phase === "Running" &&
  (status.conditions ?? []).some(({ type, status: value }) => type === "Ready" && value === "True")

function* attachAndWait(call: Call, target: Target, created: ApiObject): Run<void> {
  const pod = yield* waitForPod(call, target, created, (each) => isFinished(each) || isReady(each))
  yield* printLog(call, target)
  if (!isFinished(pod)) {
    const failure = yield* catchCommandError(attachTo(call, pod))
    if (failure) {
      yield* printError(
        `warning: couldn't attach to pod/${target.name}, falling back to streaming logs: ${failure.failures.map(reasonText).join(", ")}\n`,
      )
      yield* printLog(call, target)
    }
  }
  const policy = call.flags.text("restart", "Always")
  if (policy === "Always" || call.flags.bool("leave-stdin-open")) return
  const { metadata, status } = yield* waitForPod(call, target, pod, (each) =>
    policy === "Never" ? isFinished(each) : each.status.phase === "Succeeded",
  )
  const { exitCode = 0, reason = "", message = "" } = status.containerStatuses?.[0]?.state?.terminated ?? {}
  if (status.phase !== "Failed") return
  const which = `pod ${metadata.namespace}/${metadata.name}`
  if (exitCode === 0) throw commandError(`${which} failed with unknown exit code`)
  throw new CommandError(
    [{ type: "text", message: `${which} terminated (${reason})\n${message}`, bare: true }],
    exitCode,
  )
}

/** Prints what the container has logged so far, which attaching would miss. */
export function* printLog(call: Call, { kind, namespace, name }: Target, container?: string): Run<void> {
  const attempt = yield* call.client.raw("GET", objectPath(kind, namespace, name, "log") + queryText({ container }))
  if (attempt.ok && typeof attempt.body === "string") yield* print(attempt.body)
}

/**
 * Waits until `predicate` holds for the Pod, and returns the Pod. Throws if the Pod is deleted or the wait times out.
 */
export function* waitForPod(
  call: Call,
  target: Target,
  from: ApiObject,
  predicate: (pod: Pod) => boolean,
  timeout = seconds(60),
): Run<Pod> {
  let pod = from as Pod
  // eslint-disable-next-line require-yield -- other conditions have something to say on the way
  const isMet = function* ({ type, object }: WatchEvent): Run<boolean> {
    if (type === "DELETED")
      throw new CommandError([
        { type: "text", message: `Error from server (NotFound): pods ${goQuote(target.name)} not found`, bare: true },
      ])
    pod = object as Pod
    return predicate(pod)
  }
  if (
    predicate(pod) ||
    (yield* watchUntil(call, target, from.metadata.resourceVersion ?? "", podRunningTimeout(call, timeout), isMet))
  )
    return pod
  throw commandError("timed out waiting for the condition")
}
