// Corrections of the released editions of the tasks and incidents. Their scripts cannot change, because recordings and
// results are matched by them, so they are corrected when they are read.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { diagnosisNotes } from "./causes/causes.on-demand.ts"
import { withAlertMeasure } from "./mitigation-errata.ts"

/** One variant of this task asks for the opposite of its title. */
const retitled = {
  name: "pod-anti-affinity",
  wrong: "Keep two applications apart",
  right: "Place Pods relative to another application",
}

const withRightTitle = (task: JsonObject): JsonObject =>
  task["name"] === retitled.name && task["title"] === retitled.wrong ? { ...task, title: retitled.right } : task

/** This condition of a task's advice also held for the token's volume, which every Pod has. */
const mediumAdvice = {
  wrong: "podSpec.volumes.exists(v, !has(v.emptyDir.medium))",
  right: "podSpec.volumes.exists(v, has(v.emptyDir) && !has(v.emptyDir.medium))",
}

const withRightAdvice = (task: JsonObject): JsonObject =>
  task["name"] === "scratch-volume"
    ? (JSON.parse(JSON.stringify(task).replace(mediumAdvice.wrong, mediumAdvice.right)) as JsonObject)
    : task

/** A task refused a working kube-proxy of another version without saying why. */
const proxyVersionAdvice: JsonObject = {
  when: "workload('DaemonSet', 'kube-proxy', 'kube-system').containers.exists(c, c.image.contains('kube-proxy:v') && !c.image.contains(':v1.36.'))",
  say: "The image of kube-proxy must be a release of v1.36, like the control plane. An older one can work, but a repair should not change the version.",
}

function withProxyVersionAdvice(task: JsonObject): JsonObject {
  if (task["name"] !== "control-plane-services-down") return task
  const lacksAdvice = (check: JsonObject): boolean =>
    textAt(check, "expect").includes("kube-proxy:v1.36.") && !("unless" in check)
  const checks = listAt(task, "checks").map((check) =>
    lacksAdvice(check) ? { ...check, unless: [proxyVersionAdvice] } : check,
  )
  return checks.length > 0 ? { ...task, checks } : task
}

/** These requirements refused the removal of the setting that caused an incident. Each is a part of its feedback. */
const withdrawn = [
  "must still choose its nodes by the label",
  "must keep a deadline, or a run that hangs",
  "no longer asks the scheduler to put the replicas",
  "The spread constraint",
  "The release must run under a seccomp profile",
  "The release's seccomp profile must be on every worker",
  "The init container must wait for a name",
  "The metrics sidecar must answer",
  "no longer run the release's wrapper script",
]

const isWithdrawn = (requirement: JsonObject): boolean =>
  withdrawn.some((feedback) => textAt(requirement, "say").includes(feedback))

/** The debrief of one cause contradicted the file as it was before the alert. */
const swap = {
  wrong: "had been turned off by hand, but was still listed in `/etc/fstab`",
  right: "had been turned off, but an update restored its line in `/etc/fstab`",
}

/** This advice also reached a learner who had gone back too far, and so no longer ran the faulty code. */
const withRightRollbackAdvice = (goal: JsonObject): JsonObject =>
  JSON.parse(
    JSON.stringify(goal).replaceAll(
      /That only buys time\. (The code of [^"]+? is at fault), so go back to ([\w.-]+)\./g,
      "$1. Run $2, the last release that worked.",
    ),
  ) as JsonObject

/** The students' copy of an incident has no `diagnosis`, so it is recognised by the steps that the generator writes. */
function isIncident(script: JsonObject): boolean {
  const steps = new Set(listAt(script, "timeline").map((step) => textAt(step, "name")))
  return ["prepare", "users", "healthy", "cause", "alert"].every((name) => steps.has(name))
}

export function withErrata(script: Json): Json {
  if (!isObject(script)) return script
  if ("tasks" in script)
    return {
      ...script,
      tasks: listAt(script, "tasks").map(withRightTitle).map(withRightAdvice).map(withProxyVersionAdvice),
    }
  if (!isIncident(script)) return script
  const goals = listAt(script, "goals").map((goal) => withAlertMeasure(script, withRightRollbackAdvice(amended(goal))))
  const debrief = textAt(script, "debrief").replace(swap.wrong, swap.right)
  return withDiagnosisNotes({ ...script, goals, ...(debrief !== "" && { debrief }) })
}

function withDiagnosisNotes(script: JsonObject): JsonObject {
  const { diagnosis } = script
  const isOfEdition2 = isObject(diagnosis) && textAt(diagnosis, "incident").startsWith("B")
  return isOfEdition2 ? { ...script, diagnosis: { ...diagnosis, ...diagnosisNotes(script) } } : script
}

/** A requirement is a step of the test, or a term of `expect` that an entry of `unless` negates. */
function amended(goal: JsonObject): JsonObject {
  const terms = listAt(goal, "unless")
    .filter(isWithdrawn)
    .map((entry) => ` && ${textAt(entry, "when").slice("!".length)}`)
  const withoutTerms = (owner: JsonObject): JsonObject =>
    "expect" in owner
      ? { ...owner, expect: terms.reduce((expect, term) => expect.replace(term, ""), textAt(owner, "expect")) }
      : owner
  const kept = (field: string): JsonObject =>
    field in goal
      ? {
          [field]: listAt(goal, field)
            .filter((each) => !isWithdrawn(each))
            .map(withoutTerms),
        }
      : {}
  return { ...withoutTerms(goal), ...kept("unless"), ...kept("test") }
}
