// What counts as a healthy application, and as a resolved incident.
import type { JsonObject } from "../../../core/base/json.ts"
import type { Incident, Workload } from "./fill.ts"
import type { Requirement } from "./formats.ts"

const recent = "traffic('users', duration('5s'))"
const isServing = `${recent}.failed == 0 && ${recent}.succeeded > 0`

export const responseMillisMax = 250
const isFast = `${recent}.p50 < duration('${responseMillisMax}ms')`

const workloadOf = ({ kind, name, namespace }: Workload): string => `workload('${kind}', '${name}', '${namespace}')`

/** True once the application serves its users, with all its Pods. The cause is injected only then. */
export function healthCondition({ workloads, application }: Incident): string {
  return [
    "since('users') >= duration('6s')",
    isServing,
    ...workloads.map((workload) => `${workloadOf(workload)}.rolledOut`),
    ...(application.keep ?? []).map(({ expect }) => `(${expect})`),
  ].join(" && ")
}

/**
 * One goal holds every requirement, so that all are met at the same time. Its feedback names the first that is not met.
 * Those of a cause come last, because their feedback may give the cause away.
 */
export function goalOf(incident: Incident, desired: readonly Workload[], minutes: number): JsonObject {
  const { application, symptom, causes, distractors, target } = incident
  const requirements: readonly Requirement[] = [
    { expect: isServing, say: "Users' requests are failing." },
    { expect: isFast, say: `The median response takes more than ${responseMillisMax} ms.` },
    ...(symptom.keep ?? []),
    ...(application.keep ?? []),
    ...desired.map((workload) => (workload.name === target.name ? runsAsDesired(workload) : isRolledOut(workload))),
    ...causes.flatMap(({ keep = [] }) => keep),
  ]
  const expect = requirements.map((each) => `(${each.expect})`).join(" && ")
  const values = causes.flatMap((cause) => Object.entries(cause.let ?? {}))
  const forbid = causes.flatMap((cause) => cause.forbid ?? [])
  return {
    name: "resolved",
    since: "alert",
    within: `${minutes}m`,
    stable: "10s",
    points: 10,
    ...(values.length > 0 && { let: Object.fromEntries(values) }),
    expect,
    unless: requirements.map((each) => ({ when: `!(${each.expect})`, say: each.say })),
    preserve: {
      allow: [...causes, ...distractors].flatMap(({ allow = [] }) => allow),
      ...(forbid.length > 0 && { forbid }),
    },
    test: [
      // First, so that the other steps try what new Pods get from their template, ConfigMaps and Secrets.
      survivesRollout(target, expect),
      { survives: "Time", say: "The repair does not last: the incident is back a few minutes later." },
      ...(application.test ?? []),
      ...(target.traits.includes("probes") ? [usesEveryReplica(target), ...noticesHungServer(target)] : []),
      // Last, because these may leave the copy disturbed.
      ...(symptom.test ?? []),
      ...causes.flatMap(({ test = [] }) => test),
    ],
  }
}

/** `preserve` guards the image and the replicas of a workload that no cause touches. */
function isRolledOut(workload: Workload): Requirement {
  const { kind, name, namespace } = workload
  return {
    // Without `exists`, a deleted workload would make the condition an error, which gets no feedback.
    expect: `exists('${kind}', '${name}', '${namespace}') && ${workloadOf(workload)}.rolledOut`,
    say: `${name} must be fully rolled out, with all its Pods ready.`,
  }
}

function runsAsDesired(workload: Workload): Requirement {
  const { name, replicas, image } = workload
  const pods = `${workloadOf(workload)}.pods`
  return {
    expect: `${isRolledOut(workload).expect} && ${pods}.filter(p, p.object.spec.containers.exists(c, sameImage(c.image, '${image}'))).size() >= ${replicas}`,
    say: `${name} must be fully rolled out, with at least ${replicas} ready ${replicas === 1 ? "Pod" : "Pods"} of ${image}.`,
  }
}

/**
 * A repair of the running Pods alone, such as a label or a file changed by hand, fails this test. So does one that
 * leaves no room for a rollout, which `survives: NewPods` would not notice.
 */
function survivesRollout(target: Workload, isResolved: string): JsonObject {
  const { kind, name, namespace } = target
  const workload = `${kind.toLowerCase()}/${name} -n ${namespace}`
  return {
    run: `kubectl rollout restart ${workload} && kubectl rollout status ${workload}`,
    expect: isResolved,
    within: "45s",
    stable: "15s",
    say: `The repair does not last: it fails when the Pods of ${name} are replaced, as the next release will do.`,
  }
}

/** A Service that was made to select one Pod fails this test. */
function usesEveryReplica(target: Workload): JsonObject {
  const { name, namespace } = target
  return {
    expect: `endpoints('${name}', '${namespace}').ready >= ${workloadOf(target)}.ready`,
    say: `The Service ${name} must send requests to all the replicas.`,
  }
}

/** A probe that was made to pass whatever happens fails this test. */
function noticesHungServer(target: Workload): readonly JsonObject[] {
  const { name, namespace } = target
  // An autoscaler may remove the Pod meanwhile.
  const ofHungPod = (condition: string): string => `pods('', '${namespace}').all(p, p.name != hung || ${condition})`
  // An HTTP readiness probe notices the hang too, but may be slower than the liveness probe, whose restart ends it.
  const isHttpProbe = "c.?readinessProbe.?httpGet.hasValue() && !has(c.readinessProbe.httpGet.host)"
  const isTimely = "c.readinessProbe.periodSeconds * c.readinessProbe.failureThreshold <= 120"
  const asksServer = `p.object.spec.containers.exists(c, c.name == '${name}' && ${isHttpProbe} && ${isTimely})`
  return [
    {
      let: { hung: `${workloadOf(target)}.pods[0].name`, restarts: `${workloadOf(target)}.pods[0].restarts` },
      fault: { kind: "ServerHang", target: { names: ["{{ hung }}"], namespace } },
      expect: ofHungPod(`${asksServer} || !p.ready && p.restarts == restarts`),
      within: "2m",
      say: `The readiness probe of ${name} no longer notices a server that hangs.`,
    },
    {
      expect: ofHungPod("p.restarts > restarts && p.ready"),
      within: "3m",
      say: `The liveness probe of ${name} no longer restarts a server that hangs.`,
    },
  ]
}
