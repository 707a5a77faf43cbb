// Probes that fail, and the containers that the kubelet kills for it.
import { seconds } from "../../../../core/base/time.ts"
import { defineCause, type Details, type Reason } from "../../cause.ts"
import { defineError, withMeaning } from "../../errors.ts"
import { containerEvents, statusOf, type PodCase } from "../../facts/pod-case.ts"
import { podKey } from "../../facts/pods.ts"
import { cardText, type Words } from "../../phrases.ts"
import { sinceOf, type EventSummary } from "../../rule.ts"
import { missingProgram, probeEvidence } from "./probe-evidence.ts"

export const probeFails = defineCause("not/probe", {
  text: {
    one: "Container {{container}} is running, but its {{probe}} probe has failed once: {{message}}",
    other: "Container {{container}} is running, but its {{probe}} probe has failed {{count}} times: {{message}}",
  },
  gate: "ready",
  program: "unresponsive",
})
const probeDue = defineCause("not/probe-due", {
  text: "Container {{container}} is running, but its {{probe}} probe has not succeeded yet.",
  gate: "ready",
  role: "vague",
  isWaiting: true,
})
export const killedByProbe = defineCause("not/killed", {
  text: "The kubelet killed container {{container}} because its {{type}} probe failed: {{probe}}",
  gate: "running",
})

const notAProgramCard = cardText("probeNotAProgram", 'Its probe runs "{{file}}", which is not a program')

const probeCommand = defineError("cause/probe-command", {
  pattern: missingProgram,
  text: 'A probe of container {{container}} runs "{{file}}", which is not a program in the container. Its command is not run by a shell.',
  names: { field: "exec.command", value: "file" },
  card: ({ file = "" }) => notAProgramCard({ file }),
})

export const killedNotListening = defineError("cause/killed-not-listening", {
  pattern: /(:(?<port>\d+): connect: connection )?refused/,
  text: "The {{type}} probe kills container {{container}} while nothing listens on the probe's port. The port is wrong, or the server needs more time to start.",
})

export const probePort = defineError("cause/probe-port", {
  pattern: /:(?<port>\d+): connect: connection refused/,
  text: "The {{probe}} probe of container {{container}} checks port {{port}}, where nothing accepts connections.",
  names: { field: "httpGet.port", value: "port" },
})

const probePath = defineError("cause/probe-path", {
  pattern: /statuscode: (?<status>40[34])/,
  text: "The {{probe}} probe of container {{container}} asks for a path that the server answers with {{status}}.",
  names: { field: "httpGet.path" },
})

export const probeUnhealthy = defineError("cause/probe-unhealthy", {
  pattern: /statuscode: (?<status>5\d\d)/,
  text: "The server in container {{container}} answers its {{probe}} probe with {{status}}. It, or a dependency that it checks, is unhealthy.",
  program: "fails",
})

/** A server may fail its probes for this long after the first, and still be only starting. */
const startSeconds = 15

function hasJustStarted(it: PodCase): boolean {
  const startedAt = sinceOf(it.ctx, statusOf(it)?.state?.running?.startedAt ?? "")
  const delay = (it.container.startupProbe ?? it.container.readinessProbe)?.initialDelaySeconds ?? 0
  return startedAt !== undefined && it.ctx.now - startedAt < seconds(delay + startSeconds)
}

/** A server that is still starting has no open port or is unhealthy, for any length of time. A wrong probe looks otherwise. */
function mayBeStarting({ pod, ctx: { runtime } }: PodCase, output: string): boolean {
  if (missingProgram.test(output) || /statuscode: 4\d\d/.test(output)) return false
  const open = [...(runtime?.listeningPorts(pod, "TCP") ?? []), ...(runtime?.loopbackPorts(pod) ?? [])]
  return !output.includes("refused") || open.length === 0 || pod.spec.containers.length > 1
}

const lastFailure = (it: PodCase, type: string): EventSummary | undefined =>
  containerEvents(it).findLast(
    (event) => event.reason === "Unhealthy" && event.message.toLowerCase().startsWith(`${type} probe`),
  )

/** A running container that is not ready: its probe has not succeeded yet, or is failing. */
export function unreadyContainer(it: PodCase): readonly Reason[] {
  const { pod, container, ctx } = it
  const status = statusOf(it)
  const type = status?.started === true || !container.startupProbe ? "readiness" : "startup"
  const failure = lastFailure(it, type)
  const about = { name: pod.metadata.name, container: container.name, probe: type }
  const details = {
    since: sinceOf(ctx, failure?.first ?? "", status?.state?.running?.startedAt ?? ""),
    evidence: () => probeEvidence(it, `${type}Probe`, failure ? { output: failure.message } : "due"),
  }
  if (!failure) return container[`${type}Probe`] ? [probeDue(about, podKey(pod), details)] : []
  const symptom = probeFails({ ...about, message: failure.message, count: failure.count }, podKey(pod), {
    ...details,
    isWaiting: hasJustStarted(it),
    isInconclusive: mayBeStarting(it, failure.message),
  })
  return [withMeaning(symptom, [probeCommand, probePort, probePath, probeUnhealthy], it)]
}

type FatalProbe = "liveness" | "startup"

/** The Events in which the kubelet says that it stops the container because a probe failed. */
const killEvents = (it: PodCase): readonly (EventSummary & { readonly type: FatalProbe })[] =>
  containerEvents(it).flatMap((event) => {
    const [, name, type] = /container (\S+) failed (liveness|startup) probe/i.exec(event.message) ?? []
    return event.reason === "Killing" && name === it.container.name ? { ...event, type: type as FatalProbe } : []
  })

/** The liveness or startup probe that last killed a container, if any. */
export function probeKills(it: PodCase): readonly Reason[] {
  const kill = killEvents(it).at(-1)
  return kill ? [killed(it, kill.type, { since: sinceOf(it.ctx, kill.last) })] : []
}

function killed(it: PodCase, type: FatalProbe, details: Details): Reason {
  const output = lastFailure(it, type)?.message ?? ""
  const symptom = killedByProbe({ container: it.container.name, type, probe: output }, podKey(it.pod), {
    ...details,
    evidence: () => probeEvidence(it, `${type}Probe`, { output }),
  })
  return withMeaning(symptom, [probeCommand, killedNotListening], it)
}

interface ContainerRun {
  readonly containerID?: string | undefined
  readonly startedAt?: string | undefined
  readonly finishedAt?: string | undefined
}

/**
 * The probe whose failure ended one run of a container. Neither source is enough: the kubelet drops Events when it
 * sends too many, and resets a probe's worker when the container restarts.
 */
export function fatalProbe(it: PodCase, { containerID, startedAt, finishedAt }: ContainerRun): FatalProbe | undefined {
  if (!startedAt || !(it.container.livenessProbe ?? it.container.startupProbe)) return undefined
  const worker = it.ctx.runtime?.probeWorkers(it.pod).find(({ id, onHold }) => onHold && id === containerID)
  if (worker) return worker.kind === "startup" ? "startup" : "liveness"
  return killEvents(it).find(({ last }) => last > startedAt && last <= (finishedAt ?? last))?.type
}

const stoppedCards = {
  liveness: cardText("stoppedByLiveness", "Liveness probe failed, so {{name}} is stopped"),
  startup: cardText("stoppedByStartup", "Startup probe failed, so {{name}} is stopped"),
}

export function stoppedByProbeCard(it: PodCase, run: ContainerRun): Words | undefined {
  const type = fatalProbe(it, run)
  return type && stoppedCards[type]({ name: it.container.name })
}

/** A container still runs, and may count as ready, while the kubelet stops it. */
export function beingKilled(it: PodCase): readonly Reason[] {
  const { state, containerID } = statusOf(it) ?? {}
  const type = state?.running && fatalProbe(it, { ...state.running, containerID })
  return type ? [killed(it, type, { card: stoppedCards[type]({ name: it.container.name }) })] : []
}
