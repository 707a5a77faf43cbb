// What counts as a healthy application, and as a mitigated and a resolved incident.
import { formatDuration } from "../../../core/base/duration.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import {
  argumentsFor,
  desiredWorkloads,
  isReleased,
  mustShip,
  versionOf,
  type Incident,
  type Workload,
} from "./incident.ts"
import type { Objective, Requirement, TeamSpec } from "./formats.ts"
import { namesOf, objectsIn } from "./manifests.ts"
import { recoveryFrom, type Advice } from "./user-alerts.ts"
import { medianObjective } from "./without-git.ts"

export const objectiveOf = ({ team }: Incident): Objective => team?.objective ?? medianObjective

/** That the requests of every path succeed, and that they are fast. */
function serviceLevels(incident: Incident): readonly [Requirement, Requirement] {
  const streams = ["users", ...Object.keys(incident.application.paths ?? {})]
  const ofEach = (condition: (recent: string) => string): string =>
    streams.map((name) => condition(`traffic('${name}', duration('5s'))`)).join(" && ")
  const { fast, slow } = objectiveOf(incident)
  return [
    {
      expect: ofEach((recent) => `${recent}.failed == 0 && ${recent}.succeeded > 0`),
      say: "Users' requests are failing.",
    },
    {
      expect: ofEach((recent) => `${recent}.${fast}`),
      say: slow,
    },
  ]
}

const workloadOf = ({ kind, name, namespace }: Workload): string => `workload('${kind}', '${name}', '${namespace}')`

/** True once the application serves its users, with all its Pods. The cause is injected only then. */
export function healthCondition(incident: Incident, healthySeconds: number): string {
  const { workloads, application } = incident
  const [isServing] = serviceLevels(incident)
  return [
    `since('users') >= duration('${healthySeconds}s')`,
    isServing.expect,
    ...workloads.map((workload) => `${workloadOf(workload)}.rolledOut`),
    ...(application.keep ?? []).map(({ expect }) => `(${expect})`),
  ].join(" && ")
}

export const goalsOf = (incident: Incident, minutes: number): readonly JsonObject[] =>
  incident.team
    ? [
        mitigatedGoal(incident, incident.team, minutes),
        { ...resolvedGoal(incident, minutes), title: "Fix the cause", stage: "Fix", points: 6 },
      ]
    : [resolvedGoal(incident, minutes)]

const allOf = (requirements: readonly Pick<Requirement, "expect">[]): string =>
  requirements.map((each) => `(${each.expect})`).join(" && ")

const adviceOn = ({ expect, say }: Requirement): Advice => ({ when: `!(${expect})`, say })

function conditionFields({ causes, team }: Incident, expect: string, advice: readonly Advice[]): JsonObject {
  const values = causes.flatMap((cause) => Object.entries(cause.let ?? {}))
  return {
    ...(values.length > 0 && { let: Object.fromEntries(values) }),
    expect,
    unless: [...(team?.warnings ?? []), ...advice],
  }
}

/** A goal's fields for requirements that must be met at the same time. Its feedback names the first that is not. */
const requiring = (incident: Incident, requirements: readonly Requirement[]): JsonObject =>
  conditionFields(incident, allOf(requirements), requirements.map(adviceOn))

function requiringMitigation(incident: Incident, team: TeamSpec): JsonObject {
  const { symptom, causes } = incident
  const ofCauses = causes
    .flatMap(({ mitigated = [] }) => mitigated)
    .map(({ expect, or, say }) => ({ expect: or === undefined ? expect : `${expect} || ${or}`, say }))
  const others = [...(symptom.mitigated ?? symptom.keep ?? []), ...ofCauses]
  const levels = serviceLevels(incident)
  const recovery = recoveryFrom(symptom.alert ?? "", team, allOf(levels))
  if (!recovery) return requiring(incident, [...levels, ...others])
  // The advice on the service levels is for a cluster whose Prometheus is down.
  const advice = [...recovery.firing, ...others.map(adviceOn), recovery.waiting, ...levels.map(adviceOn)]
  return conditionFields(incident, allOf([recovery, ...others]), advice)
}

/** How long the symptom must stay away. One that comes and goes needs longer. */
const quietTime = (incident: Incident): string =>
  formatDuration(Math.max(objectiveOf(incident).stable, ...incident.causes.map(({ stable = 0 }) => stable)) as Micros)

/** The symptom is gone, by any means that loses no data and grants no access. */
function mitigatedGoal(incident: Incident, team: TeamSpec, minutes: number): JsonObject {
  const { plan, symptom, causes, distractors } = incident
  // Reverting a commit removes its objects, and a harmless commit may be the first suspect.
  const commits = [...causes.map(({ commit }) => commit), ...incident.routines]
  const added = commits.flatMap((commit) => objectsIn(commit?.add ?? "", plan.application))
  return {
    name: "mitigated",
    title: symptom.mitigation ?? "Restore service",
    stage: "Mitigation",
    since: "alert",
    within: `${minutes}m`,
    stable: quietTime(incident),
    points: 4,
    ...requiringMitigation(incident, team),
    preserve: {
      allow: [
        ...team.mitigations,
        ...added.map((object) => namesOf(object)[0]),
        ...[incident.application, ...causes, ...distractors].flatMap(({ allow = [] }) => allow),
      ],
    },
  }
}

/** The requirements of a cause come late, because their feedback may give the cause away. */
function resolvedGoal(incident: Incident, minutes: number): JsonObject {
  const { plan, application, symptom, causes, distractors, target, team } = incident
  const requirements: readonly Requirement[] = [
    ...serviceLevels(incident),
    ...(symptom.keep ?? []),
    ...(application.keep ?? []),
    ...(team && isReleased(incident) ? [runsRightVersion(incident)] : []),
    ...desiredWorkloads(incident).map((each) => (each.name === target.name ? runsAsDesired(each) : isRolledOut(each))),
    ...causes.flatMap(({ mitigated = [], keep = [] }) => [...mitigated, ...keep]),
    ...(team && plan.code.level > 1 ? team.committed : []),
  ]
  const forbid = causes.flatMap((cause) => cause.forbid ?? [])
  return {
    name: "resolved",
    since: "alert",
    within: `${minutes}m`,
    stable: quietTime(incident),
    points: 10,
    ...requiring(incident, requirements),
    preserve: {
      allow: [application, ...causes, ...distractors].flatMap(({ allow = [] }) => allow),
      ...(forbid.length > 0 && { forbid }),
    },
    test: [
      // First, so that the other steps try what new Pods get from their template, ConfigMaps and Secrets.
      survivesRollout(target, allOf(requirements)),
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

/** A learner cannot always tell a release's code from its settings, so the feedback says which is at fault. */
function runsRightVersion(incident: Incident): Requirement {
  const { kind, name, namespace, image, nextImage } = incident.target
  const release = `${name} ${versionOf(nextImage)}`
  const [required, say] = mustShip(incident)
    ? [nextImage, `The release of ${release} still has to go out. It can work without a new image.`]
    : [image, `The code of ${release} is at fault. Run ${versionOf(image)}, the last release that worked.`]
  const runs = `${workloadOf(incident.target)}.containers.exists(c, sameImage(c.image, '${required}'))`
  return { expect: `!exists('${kind}', '${name}', '${namespace}') || ${runs}`, say }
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
  const { name } = target
  const workload = argumentsFor(target)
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
