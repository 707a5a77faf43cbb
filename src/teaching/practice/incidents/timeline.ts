// The steps that prepare an incident's application, break it, and page the learner.
import { formatDuration } from "../../../core/base/duration.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import { singleQuoted } from "../../../machine/shell/quote.ts"
import { addedReplicas, merged, type Incident, type Workload } from "./fill.ts"
import { healthCondition } from "./goal.ts"
import { blocksNewPods } from "./plan.ts"

/** The address of the first load balancer, through which each application's users arrive. */
export const entranceAddress = "203.0.113.10"
const usualRate = 3

/** Whether the target gets a new version as the incident begins. Rolling it back is then no repair. */
export const isReleased = ({ symptom, causes }: Incident): boolean =>
  symptom.trigger === "release" || causes.some(({ release }) => release !== undefined)

/** The workloads as they must be once the incident is over. */
export function desiredWorkloads(incident: Incident): readonly Workload[] {
  const { workloads, target, symptom } = incident
  const image = isReleased(incident) ? target.nextImage : target.image
  const replicas = target.replicas + (symptom.trigger === "scale" ? addedReplicas : 0)
  return workloads.map((workload) => (workload === target ? { ...target, image, replicas } : workload))
}

export function timelineOf(incident: Incident): readonly JsonObject[] {
  const { symptom, causes } = incident
  const hidden = { reveal: "OnGoal" }
  const rps = Math.max(0, ...causes.map((cause) => cause.rps ?? 0))
  const settle = Math.max(symptom.settle, ...causes.map((cause) => cause.settle ?? 0)) as Micros
  const users = { name: "users", to: entranceAddress, from: "outside", rps: usualRate, failOn4xx: true }
  return [
    { name: "prepare", at: "0s", reveal: "Never", do: run("prepare", preparation(incident)) },
    { name: "users", when: `reaches('laptop', 'http://${entranceAddress}/')`, ...hidden, do: { traffic: users } },
    { name: "healthy", when: healthCondition(incident), reveal: "Never", do: { focus: [] } },
    ...causes.flatMap(({ fault }, i) =>
      fault ? [{ name: `fault-${i + 1}`, after: "healthy", ...hidden, fault }] : [],
    ),
    { name: "cause", after: "healthy", reveal: "Never", do: run("cause", injection(incident)) },
    ...(rps > 0 ? [{ name: "rush", after: "cause", ...hidden, do: { traffic: { name: "users", rps } } }] : []),
    {
      name: "alert",
      when: `since('cause') >= duration('${formatDuration(settle)}') && (${symptom.shows})`,
      do: { say: symptom.message },
    },
    { name: "site", after: "alert", reveal: "Never", do: { run: `xdg-open http://${entranceAddress}/` } },
  ]
}

/** The steps of the model solution. */
export function solutionOf(incident: Incident): readonly JsonObject[] {
  return [{ name: "repair", when: "since('alert') >= duration('2s')", do: run("repair", repairOf(incident)) }]
}

/** The commands that repair the causes and finish the task. */
export function repairOf({ causes, symptom }: Incident): readonly (string | undefined)[] {
  const repairs = causes.map(({ repair }) => repair.trimEnd())
  const restartsTwice = repairs.every((repair) => repair.includes("rollout restart"))
  return [
    repairs.join(restartsTwice ? "\nsleep 1 # kubectl refuses two restarts in one second\n" : "\n"),
    symptom.finish,
  ]
}

/** Joins commands into a script. */
export const scriptOf = (parts: readonly (string | undefined)[]): string =>
  parts.flatMap((part) => (part === undefined ? [] : [part.trimEnd()])).join("\n")

const run = (shell: string, parts: readonly (string | undefined)[]): JsonObject => ({
  run: { shell, line: scriptOf(["set -e", ...parts]) },
})

/** The kinds of an application's objects. The copy of its manifest on each would repair most causes with one command. */
const appliedKinds =
  "deployments,statefulsets,cronjobs,services,configmaps,secrets,ingresses,networkpolicies,roles,rolebindings,hpa"

function preparation({ workloads, application, causes, distractors }: Incident): readonly (string | undefined)[] {
  const namespaces = [...new Set(workloads.map(({ namespace }) => namespace))]
  return [
    application.prepare,
    ...causes.map(({ prepare }) => prepare),
    ...distractors.map(({ prepare }) => prepare),
    ...namespaces.map(
      (namespace) =>
        `kubectl annotate ${appliedKinds} --all -n ${namespace} kubectl.kubernetes.io/last-applied-configuration-`,
    ),
  ]
}

function injection(incident: Incident): readonly (string | undefined)[] {
  const { target, symptom, causes } = incident
  const { name, namespace, kind } = target
  const workload = `${kind.toLowerCase()}/${name} -n ${namespace}`
  const owned = `-n ${namespace} -l app=${name}`
  const isReplaced = symptom.trigger === "replace" && causes.some(blocksNewPods)
  const released = isReleased(incident)
  const dropsHistory = isReplaced && released && kind === "Deployment"
  return [
    ...causes.map(({ inject }) => inject),
    dropsHistory ? `old=$(kubectl get replicasets ${owned} -o name)` : undefined,
    released ? `kubectl patch ${workload} -p ${singleQuoted(JSON.stringify(releasePatch(incident)))}` : undefined,
    dropsHistory ? `kubectl delete $old -n ${namespace}` : undefined,
    isReplaced && !dropsHistory ? `kubectl delete pods ${owned} --wait=false` : undefined,
    symptom.trigger === "scale" ? `kubectl scale ${workload} --replicas=${target.replicas + addedReplicas}` : undefined,
    symptom.afterwards,
  ]
}

/** The strategic merge patch that releases the next version together with the causes' mistakes. */
function releasePatch({ target, causes }: Incident): JsonObject {
  const releases = causes.map(({ release }) => release ?? {})
  const container = merged({ name: target.name, image: target.nextImage }, ...releases.map((each) => each.container))
  const pod = merged({ containers: [container] }, ...releases.map((each) => each.pod))
  return { spec: merged({ template: { spec: pod } }, ...releases.map((each) => each.spec)) }
}
