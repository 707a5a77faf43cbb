// Why a container has ended.
import type { ContainerStatus } from "../../../../core/api/kinds/core/pod/types.ts"
import { parseDuration } from "../../../../core/base/duration.ts"
import { seconds, type Micros } from "../../../../core/base/time.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { defineError, withMeaning, type KnownError } from "../../errors.ts"
import { kubectl } from "../../evidence.ts"
import { statusOf, type PodCase } from "../../facts/pod-case.ts"
import { podKey } from "../../facts/pods.ts"
import { cardText, words, type Values, type Words } from "../../phrases.ts"
import { clockAt, sinceOf } from "../../rule.ts"
import { failedRunEvidence } from "./last-run.ts"
import { probeKills, stoppedByProbeCard } from "./probes.ts"
import { commandErrors, startFailedCard } from "./start-errors.ts"

export const exited = defineCause("not/ended", {
  text: {
    default: "Container {{container}} in {{name}} exited with code {{code}} ({{reason}}). Restart count: {{restarts}}.",
    again:
      "Container {{container}} in {{name}} exited with code {{code}} ({{reason}}). Restart count: {{restarts}}. The kubelet is backing off for {{pause}} s and will restart it at {{next}}.",
  },
  gate: "running",
  role: "vague",
  program: "fails",
})

const exitedCard = cardText("exited", "{{name}} exited with code {{code}}")
const outOfMemoryCard = cardText("outOfMemory", "{{name}} ran out of memory")

export const outOfMemory: KnownError<PodCase> = defineError("cause/out-of-memory", {
  pattern: /OOMKilled/,
  text: "Container {{container}} ran out of memory and was OOMKilled. Check its memory limit, and whether it leaks.",
  names: { field: "limits.memory" },
  card: ({ container = "" }) => outOfMemoryCard({ name: container }),
})

type Ended = NonNullable<NonNullable<ContainerStatus["state"]>["terminated"]>

/** `message` is the kubelet's, which has its back-off. */
export function crashLoop(it: PodCase, message: string): Reason {
  const ended = statusOf(it)?.lastState?.terminated ?? { exitCode: 0 }
  const finished = sinceOf(it.ctx, ended.finishedAt ?? "")
  const backOff = parseDuration(/^back-off (\S+) /.exec(message)?.[1] ?? "")
  if (finished === undefined || backOff === undefined) return ending(it, ended)
  const next = clockAt(it.ctx, (finished + backOff) as Micros)
  return ending(it, ended, { next, pause: Math.round(backOff / seconds(1)), context: "again" })
}

/** A container's exit code, and the probe that killed it, if any. */
export function ending(it: PodCase, ended: Ended, restart: Values = {}): Reason {
  const { pod, container, ctx } = it
  const about = {
    name: pod.metadata.name,
    container: container.name,
    code: ended.exitCode,
    reason: ended.reason ?? "",
    message: ended.message ?? "",
    restarts: statusOf(it)?.restartCount ?? 0,
    ...restart,
  }
  const symptom = exited(about, podKey(pod), {
    since: sinceOf(ctx, ended.finishedAt ?? ""),
    reasons: probeKills(it),
    card: cardOfExit(it, ended),
    onPath: ended.exitCode === 0 ? words("exits-at-once", { container: container.name }) : undefined,
    logsCommand: kubectl(`logs ${pod.metadata.name}`, pod.metadata.namespace),
    evidence: () => failedRunEvidence(it),
  })
  return withMeaning(symptom, [...commandErrors, outOfMemory], it)
}

function cardOfExit(it: PodCase, ended: Ended): Words | undefined {
  const { name } = it.container
  if (ended.reason === "StartError") return startFailedCard({ name })
  // A program that has just ended well is no fault until the kubelet backs off.
  const isFault = ended.exitCode !== 0 || statusOf(it)?.state?.waiting !== undefined
  return stoppedByProbeCard(it, ended) ?? (isFault ? exitedCard({ name, code: ended.exitCode }) : undefined)
}
