import { goQuote } from "../../api/go-text.ts"
import type { Pod } from "../../api/kinds/core/pod/types.ts"
import type { ApiObject, WatchEvent } from "../../api/meta.ts"
import { objectPath, queryText } from "../../api/path.ts"
import { seconds } from "../../base/time.ts"
import { complain, print, type Run } from "../../command-kit/asks.ts"
import type { Call } from "../command.ts"
import { compiledIn } from "../discovery.ts"
import { CommandError, reasonText, refuse } from "../../command-kit/errors.ts"
import { podRunningTimeout } from "../pods/pods-of.ts"
import { remove } from "../removal.ts"
import type { Target } from "../targets.ts"
import { follow } from "../waiting.ts"
import { attachTo } from "./attach.ts"

/**
 * `kubectl run` with -i or --attach: attaches to the new Pod, exits with its exit code, and with --rm deletes it.
 * Upstream: RunOptions.Run.
 */
export function* runAttached(call: Call, made: ApiObject): Run<void> {
  const { name, namespace = "" } = made.metadata
  const target: Target = { kind: compiledIn("v1", "Pod"), namespace, name }
  const trouble = yield* attempted(speakWith(call, target, made))
  if (call.flags.bool("rm"))
    yield* remove(
      call,
      { ...target, source: "", document: undefined },
      { dryRun: "none", gracePeriod: -1, propagation: "Background", quiet: call.flags.bool("quiet") },
    )
  if (trouble) throw trouble
}

function* attempted(run: Run<void>): Run<CommandError | undefined> {
  try {
    yield* run
    return undefined
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    return error
  }
}

const isOver = ({ status }: Pod): boolean => status.phase === "Succeeded" || status.phase === "Failed"
const isReady = ({ status }: Pod): boolean =>
  status.phase === "Running" &&
  (status.conditions ?? []).some(({ type, status: value }) => type === "Ready" && value === "True")

function* speakWith(call: Call, target: Target, made: ApiObject): Run<void> {
  const pod = yield* until(call, target, made, (each) => isOver(each) || isReady(each))
  yield* tellLog(call, target)
  if (!isOver(pod)) {
    const trouble = yield* attempted(attachTo(call, pod))
    if (trouble) {
      yield* complain(
        `warning: couldn't attach to pod/${target.name}, falling back to streaming logs: ${trouble.troubles.map(reasonText).join(", ")}\n`,
      )
      yield* tellLog(call, target)
    }
  }
  const policy = call.flags.text("restart", "Always")
  if (policy === "Always" || call.flags.bool("leave-stdin-open")) return
  const { metadata, status } = yield* until(call, target, pod as unknown as ApiObject, (each) =>
    policy === "Never" ? isOver(each) : each.status.phase === "Succeeded",
  )
  const { exitCode = 0, reason = "", message = "" } = status.containerStatuses?.[0]?.state?.terminated ?? {}
  if (status.phase !== "Failed") return
  const which = `pod ${metadata.namespace}/${metadata.name}`
  if (exitCode === 0) throw refuse(`${which} failed with unknown exit code`)
  throw new CommandError(
    [{ type: "text", message: `${which} terminated (${reason})\n${message}`, bare: true }],
    exitCode,
  )
}

/** Prints what the container has logged so far, which attaching would miss. */
export function* tellLog(call: Call, { kind, namespace, name }: Target, container?: string): Run<void> {
  const attempt = yield* call.client.attempt("GET", objectPath(kind, namespace, name, "log") + queryText({ container }))
  if (attempt.ok && typeof attempt.body === "string") yield* print(attempt.body)
}

/** Waits until the Pod meets a condition, and returns it. */
export function* until(
  call: Call,
  target: Target,
  from: ApiObject,
  isWanted: (pod: Pod) => boolean,
  timeout = seconds(60),
): Run<Pod> {
  let pod = from as unknown as Pod
  // eslint-disable-next-line require-yield -- other conditions have something to say on the way
  const isMet = function* ({ type, object }: WatchEvent): Run<boolean> {
    if (type === "DELETED")
      throw new CommandError([
        { type: "text", message: `Error from server (NotFound): pods ${goQuote(target.name)} not found`, bare: true },
      ])
    pod = object as unknown as Pod
    return isWanted(pod)
  }
  if (
    isWanted(pod) ||
    (yield* follow(call, target, from.metadata.resourceVersion ?? "", podRunningTimeout(call, timeout), isMet))
  )
    return pod
  throw refuse("timed out waiting for the condition")
}
