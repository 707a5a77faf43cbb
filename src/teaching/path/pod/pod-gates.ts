import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { seconds } from "../../../core/base/time.ts"
import { evidenceOf, isCause } from "../../diagnosis/cause.ts"
import type { Evidence } from "../../diagnosis/evidence.ts"
import { statusOf, type PodCase } from "../../diagnosis/facts/pod-case.ts"
import { gatesBySubject } from "../../diagnosis/gates.ts"
import { words, wordsOf, type Words } from "../../diagnosis/phrases.ts"
import { rootCauses } from "../../diagnosis/root-causes.ts"
import { sinceOf, type DiagnosisContext } from "../../diagnosis/rule.ts"
import { imageEvidence } from "../../diagnosis/rules/pod/image.ts"
import { lastRunEvidence } from "../../diagnosis/rules/pod/last-run.ts"
import { placementEvidence } from "../../diagnosis/rules/pod/node-fit.ts"
import { lastExit } from "../../diagnosis/rules/pod/pod-notes.ts"
import { probeEvidence } from "../../diagnosis/rules/pod/probe-evidence.ts"
import { killedByProbe, killedNotListening } from "../../diagnosis/rules/pod/probes.ts"
import { environmentEvidence, environmentReferences } from "../../diagnosis/rules/pod/sources.ts"
import { ownVolumes, volumeEvidence } from "../../diagnosis/rules/pod/volumes.ts"
import type { Gate } from "../contract.ts"
import { gateAt, unreached } from "../tracks.ts"
import { positionOf, type PodGateName, type Position } from "./position.ts"

interface PodGate {
  /** By default, always. A gate at which the Pod has stopped is drawn in any case. */
  readonly applies?: (it: PodCase) => boolean
  /** Its word once it is passed. */
  readonly word?: (it: PodCase) => Words | undefined
  /** What shows why it is passed. At a stop, the cause has the evidence. */
  readonly evidence?: (it: PodCase) => Evidence | undefined
}

const runsToCompletion = ({ pod }: PodCase): boolean => pod.spec.restartPolicy !== "Always"

const podGates: Readonly<Record<PodGateName, PodGate>> = {
  created: {},
  scheduled: { word: ({ pod }) => pod.spec.nodeName, evidence: placementEvidence },
  kubelet: { applies: () => false },
  volumes: {
    applies: ({ pod }) => ownVolumes(pod).length > 0,
    word: ({ pod }) =>
      ownVolumes(pod)
        .map(({ name }) => name)
        .join(", "),
    evidence: volumeEvidence,
  },
  network: { word: ({ pod }) => pod.status.podIP },
  init: {
    applies: ({ pod }) => Boolean(pod.spec.initContainers?.length),
    word: ({ container }) => container.name,
    evidence: lastRunEvidence,
  },
  image: { word: ({ container }) => container.image?.replace(/.*\//, ""), evidence: imageEvidence },
  environment: {
    applies: (it) => environmentReferences(it).length > 0,
    word: (it) => environmentReferences(it)[0]?.name,
    evidence: environmentEvidence,
  },
  running: {
    word: (it) =>
      statusOf(it)?.restartCount ? words("restart-count", { count: statusOf(it)?.restartCount ?? 0 }) : undefined,
    evidence: lastRunEvidence,
  },
  ready: {
    applies: (it) => !runsToCompletion(it),
    evidence: (it) => probeEvidence(it, "readinessProbe"),
  },
  completed: { applies: runsToCompletion },
}

/** An init container that runs for this long is often waiting for something that will not come. */
function isLongRunning(it: PodCase): boolean {
  const startedAt = sinceOf(it.ctx, statusOf(it)?.state?.running?.startedAt ?? "")
  return startedAt !== undefined && it.ctx.now - startedAt > seconds(30)
}

/** What `kubectl get pods` would call it. */
function stopWord(it: PodCase, { gate, cause }: Position): Words {
  const { state: { running, waiting, terminated } = {} } = statusOf(it) ?? {}
  if (gate === "scheduled") return "Pending"
  if (it.pod.status.reason) return it.pod.status.reason
  if (cause.word) return cause.word
  if (cause.isWaiting) return words(gate === "init" && running ? "runs" : "starting")
  if (gate === "ready") return words("not-ready")
  if (gate === "volumes" || gate === "network") return words("fails")
  return (
    waiting?.reason ??
    terminated?.reason ??
    words(isCause(cause, killedByProbe, killedNotListening) ? "killed" : "fails")
  )
}

/** A container that runs again after a crash has passed every gate, for now. */
function withRestart(gate: Gate, { pod, ctx }: PodCase): Gate {
  for (const container of pod.spec.containers) {
    const it = { pod, container, ctx }
    const [restart, ...kills] = lastExit(it)
    if (!restart) continue
    const [kill] = rootCauses(kills)
    const evidence = evidenceOf(kill) ?? lastRunEvidence(it)
    return { ...gate, isSuspect: true, sentences: [wordsOf(kill ?? restart)], evidence }
  }
  return gate
}

/** The gates of a Pod that exists. */
export function gatesOfPod(pod: Pod, ctx: DiagnosisContext): readonly Gate[] {
  const position = positionOf(pod, ctx)
  const end = position ? gatesBySubject.pod.indexOf(position.gate) : Infinity
  const main = pod.spec.containers.find((each) => each === position?.container) ?? (pod.spec.containers[0] as Container)
  return gatesBySubject.pod.flatMap((name, i): Gate[] => {
    const { applies, word, evidence } = podGates[name]
    const container = name === "init" ? (pod.spec.initContainers?.at(-1) ?? main) : main
    const passed: PodCase = { pod, ctx, container }
    if (position && i === end) {
      const it = { ...passed, container: position.container ?? container }
      const isSuspect = name === "init" && isLongRunning(it)
      return [{ ...gateAt(name, position.cause), word: stopWord(it, position), ...(isSuspect && { isSuspect }) }]
    }
    if (applies && !applies(passed)) return []
    if (i > end) return [unreached(name)]
    if (name === "completed" && pod.status.phase !== "Succeeded")
      return [{ name, state: "waiting", sentences: [words("still-running", { name: pod.metadata.name })] }]
    const about = { name: pod.metadata.name, node: pod.spec.nodeName ?? "", container: container.name, context: name }
    const gate: Gate = {
      name,
      state: "passed",
      word: word?.(passed),
      sentences: [words("pod-passed", about)],
      evidence: evidence?.(passed),
    }
    return [name === "running" && !position ? withRestart(gate, passed) : gate]
  })
}
