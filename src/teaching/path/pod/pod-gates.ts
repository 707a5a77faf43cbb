import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Reason } from "../../why/contract.ts"
import { rootCauses } from "../../diagnosis/root-causes.ts"
import { sinceOf, type DiagnosisContext } from "../../diagnosis/rule.ts"
import { podNotes } from "../../diagnosis/rules/pod/pod-notes.ts"
import { podKey } from "../../diagnosis/facts/pods.ts"
import { gatesBySubject, type Evidence, type Gate, type Words } from "../contract.ts"
import { machineEvidence } from "../node-track.ts"
import { alone, cardOf, describe, fact, unreached, words, wordsOf } from "../../diagnosis/evidence.ts"
import { imageEvidence } from "../../diagnosis/rules/pod/image.ts"
import { causeValue, containerField, statusOf, type PodCase } from "../../diagnosis/facts/pod-case.ts"
import { positionOf, type PodGateName, type Position } from "./position.ts"
import { readinessEvidence } from "../../diagnosis/rules/pod/probes.ts"
import { failureEvidence, runningEvidence } from "../../diagnosis/rules/pod/exits.ts"
import { namesOf, rejectionsOf, type Rejection } from "../../diagnosis/rules/pod/rejections.ts"
import { schedulingEvidence } from "../../diagnosis/rules/pod/node-fit.ts"
import { environmentEvidence, environmentReferences } from "../../diagnosis/rules/pod/sources.ts"
import { ownVolumes, volumeEvidence } from "../../diagnosis/rules/pod/volumes.ts"

interface PodGate {
  /** By default, always. A gate at which the Pod has stopped is drawn in any case. */
  readonly applies?: (it: PodCase) => boolean
  /** Its word once it is passed. */
  readonly word?: (it: PodCase) => Words | undefined
  readonly evidence?: (it: PodCase) => Evidence | undefined
}

const runsToCompletion = ({ pod }: PodCase): boolean => pod.spec.restartPolicy !== "Always"

const errorEvidence = (it: PodCase): Evidence | undefined =>
  causeValue(it, "message") === ""
    ? undefined
    : {
        cards: [cardOf(it.pod)],
        rows: [alone(fact(words("error"), causeValue(it, "message")), true)],
        command: describe(it.pod),
      }

/** The sandbox counts against the Pod's memory limit, which a unit such as `128m` makes a fraction of a byte. */
function sandboxEvidence(it: PodCase): Evidence | undefined {
  const evidence = errorEvidence(it)
  if (!evidence || !causeValue(it, "message").includes("OOM-killed")) return evidence
  const limit = alone(fact("limits.memory", it.container.resources?.limits?.["memory"]), true)
  return { ...evidence, rows: [limit, ...evidence.rows], field: containerField(it, "resources.limits.memory") }
}

const isUnreported = ({ blockers }: PodCase): boolean =>
  blockers.some(({ say }) => say === "not/no-node" || say === "not/kubelet-silent")

const nodeEvidence = (it: PodCase): Evidence | undefined =>
  errorEvidence(it) ?? (it.cause && machineEvidence(it.pod.spec.nodeName ?? "", it.cause, it.ctx))

function initEvidence(it: PodCase): Evidence | undefined {
  const reason = statusOf(it)?.state?.waiting?.reason ?? ""
  if (reason.includes("Image")) return imageEvidence(it)
  return (reason === "CreateContainerConfigError" ? environmentEvidence(it) : undefined) ?? runningEvidence(it)
}

const podGates: Readonly<Record<PodGateName, PodGate>> = {
  created: {},
  scheduled: { word: ({ pod }) => pod.spec.nodeName, evidence: schedulingEvidence },
  kubelet: { applies: () => false, evidence: nodeEvidence },
  volumes: {
    applies: ({ pod }) => ownVolumes(pod).length > 0,
    word: ({ pod }) =>
      ownVolumes(pod)
        .map(({ name }) => name)
        .join(", "),
    evidence: (it) => volumeEvidence(it) ?? errorEvidence(it),
  },
  network: { word: ({ pod }) => pod.status.podIP, evidence: sandboxEvidence },
  init: {
    applies: ({ pod }) => Boolean(pod.spec.initContainers?.length),
    word: ({ container }) => container.name,
    evidence: initEvidence,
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
    evidence: runningEvidence,
  },
  ready: {
    applies: (it) => !runsToCompletion(it),
    evidence: (it) => (isUnreported(it) ? nodeEvidence(it) : readinessEvidence(it)),
  },
  completed: { applies: runsToCompletion },
}

/** An init container that runs for this long is often waiting for something that will not come. */
function isLongRunning(it: PodCase): boolean {
  const startedAt = sinceOf(it.ctx, statusOf(it)?.state?.running?.startedAt ?? "")
  return startedAt !== undefined && it.ctx.now - startedAt > seconds(30)
}

/** What `kubectl get pods` would call it. */
function stopWord(it: PodCase, { gate, state }: Position): Words {
  const { state: { waiting, terminated } = {} } = statusOf(it) ?? {}
  if (gate === "scheduled") return "Pending"
  if (it.pod.status.reason) return it.pod.status.reason
  if (gate === "kubelet" || isUnreported(it)) return words("silent")
  if (gate === "ready") return words(state === "stopped" ? "not-ready" : "starting")
  if (state === "waiting") return words(gate === "init" && statusOf(it)?.state?.running ? "runs" : "starting")
  if (gate === "volumes" || gate === "network") return words("fails")
  return waiting?.reason ?? terminated?.reason ?? words("killed")
}

/** Some sentences go on to say what one node has. */
const isAboutAll = ({ cause }: Rejection): boolean => !["cause/cordoned", "cause/too-many-pods"].includes(cause.say)

function sentencesAt(it: PodCase, { gate, cause }: Position): readonly Words[] {
  const [main] = gate === "scheduled" && "plugin" in cause.about ? rejectionsOf(it) : []
  if (main)
    return [
      words("no-node-fits"),
      { say: main.cause.say, about: { ...main.cause.about, ...(isAboutAll(main) && { node: namesOf(main.nodes) }) } },
    ]
  // Without this, the cause would seem to be about the Pod, and not about the scheduler.
  if (gate === "scheduled" && cause.say === "not/driver-error") return [words("no-volume"), wordsOf(cause)]
  const outage = it.blockers.find(({ say }) => say === "not/no-scheduler")
  if (outage && outage !== cause) return [wordsOf(outage), wordsOf(cause)]
  const limit = String(it.container.resources?.limits?.["memory"] ?? "")
  if (gate === "network" && /^\d{1,5}m$/.test(limit))
    return [words("millibytes", { limit, meant: limit.replace("m", "Mi") })]
  const exitsAtOnce = cause.say === "not/ended" && cause.about["code"] === 0
  return exitsAtOnce ? [words("exits-at-once", { container: it.container.name })] : [wordsOf(cause)]
}

/** A container that runs again after a crash has passed every gate, for now. */
function withRestart(gate: Gate, it: PodCase): Gate {
  const notes = podNotes(it.pod, it.ctx).filter(({ say }) => say === "note/restarted" || say === "not/killed")
  const [restart] = notes
  const container = it.pod.spec.containers.find(({ name }) => name === restart?.about["container"])
  if (!restart || !container) return gate
  const [kill] = rootCauses(
    notes.filter(({ say }) => say === "not/killed"),
    [],
    it.ctx,
  )
  const evidence = runningEvidence({ ...it, container, cause: kill })
  return { ...gate, isSuspect: true, sentences: [wordsOf(kill ?? restart)], evidence }
}

/** The gates of a Pod that exists. */
export function gatesOfPod(pod: Pod, ctx: DiagnosisContext): readonly Gate[] {
  const blockers: readonly Reason[] = ctx.blockersOf(podKey(pod))
  const position = positionOf(pod, blockers, ctx)
  const end = position ? gatesBySubject.pod.indexOf(position.gate) : Infinity
  const main = pod.spec.containers.find((each) => each === position?.container) ?? (pod.spec.containers[0] as Container)
  return gatesBySubject.pod.flatMap((name, i): Gate[] => {
    const { applies, word, evidence } = podGates[name]
    const container = name === "init" ? (pod.spec.initContainers?.at(-1) ?? main) : main
    const passed: PodCase = { pod, ctx, container, cause: undefined, blockers }
    if (position && i === end) {
      const it = { ...passed, container: position.container ?? container, cause: position.cause }
      return [
        {
          name,
          state: position.state,
          ...(name === "init" && isLongRunning(it) && { isSuspect: true }),
          word: stopWord(it, position),
          sentences: sentencesAt(it, position),
          evidence: pod.status.reason && name !== "kubelet" ? failureEvidence(it) : evidence?.(it),
        },
      ]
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
