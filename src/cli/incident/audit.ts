// Checks that a generated incident is fair, by doing in copies of its cluster what learners would do.
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { problemText, readScenarioFile } from "../../world/cluster/scenario-file.ts"
import type { Incident } from "../../teaching/practice/incidents/fill.ts"
import type { CauseSpec } from "../../teaching/practice/incidents/formats.ts"
import { scenarioFileName, type GeneratedIncident } from "../../teaching/practice/incidents/generate.ts"
import { repairOf, scriptOf } from "../../teaching/practice/incidents/timeline.ts"
import { diagnosisText } from "../diagnosis-text.ts"

export interface Audit {
  /** Why the incident is unsound; empty if it is sound. */
  readonly problems: readonly string[]
  /** What "Why?" says about the objects that a learner would ask about. */
  readonly explanation: string
  /** Whether that names the cause, or the first of two. */
  readonly isExplained: boolean
}

/** How long a repair may take to pass, and how long something else must go on not passing. */
const repairTime = minutes(8)
const observationTime = seconds(75)
const pollInterval = seconds(1)

export function auditIncident({ incident, files }: GeneratedIncident): Audit {
  const opened = openIncident(files)
  if (typeof opened === "string") return { problems: [opened], explanation: "", isExplained: false }
  const [first] = incident.causes as [CauseSpec]
  const explanation = suspects(incident)
    // The list of checks that found nothing names many causes too.
    .map((key) => diagnosisText(opened, key).replace(/^No problem found[^]*/m, ""))
    .join("\n")
  const problems = [
    ...missingEvidence(opened.fork(), first),
    ...standIns(opened.fork()),
    ...falsePasses(opened, incident),
    ...hiddenCauseProblems(opened.fork(), incident),
    ...repairProblems(opened.fork(), incident),
  ]
  return { problems, explanation, isExplained: new RegExp(first.why, "i").test(explanation) }
}

/** The cluster at the time when the learner is paged, or why it does not get there. */
export function openIncident(files: GeneratedIncident["files"]): HeadlessCluster | string {
  const read = readScenarioFile(files[scenarioFileName] ?? "", (name) => files[name])
  if ("problems" in read) return read.problems.map((problem) => problemText(scenarioFileName, problem)).join("\n")
  const { topology, script, seed } = read.scenario
  const cluster = boot(topology)
  cluster.sendToRunner({ type: "play/start", script, seed })
  cluster.runUntil(() => cluster.scenarioRun?.status !== "setting", minutes(5), pollInterval)
  const { status, why, steps = [] } = cluster.scenarioRun ?? {}
  const failed = steps.find(({ problem }) => problem !== "")
  if (steps.length === 0) return `the scenario is ${status}: ${why}`
  if (failed) return `the step ${failed.name} failed: ${failed.problem}`
  if (!steps.some(({ name }) => name === "healthy")) return "the application did not become healthy"
  return steps.some(({ name }) => name === "alert") ? cluster : "the symptom did not show"
}

/** The objects that the symptom leads to: the workload, its Service, the way in, and those that it names. */
const suspects = ({ target: { kind, namespace, name }, application, symptom }: Incident): readonly string[] => [
  `${kind.toLowerCase()}s/${namespace}/${name}`,
  `services/${namespace}/${name}`,
  ...application.entrances,
  ...(symptom.about ?? []),
]

function missingEvidence(cluster: HeadlessCluster, { evidence }: CauseSpec): readonly string[] {
  return evidence.flatMap(({ run, shows }) => {
    // A Pod that keeps failing goes through several states.
    let output = ""
    for (let attempt = 0; attempt < 3; attempt++) {
      output = cluster.command(run).output
      if (output.includes(shows)) return []
      cluster.run(seconds(4))
    }
    return [`${run} does not show ${JSON.stringify(shows)}:\n${output.slice(-1_500)}`]
  })
}

function standIns(cluster: HeadlessCluster): readonly string[] {
  const [line] = /^.*stand-in.*$/m.exec(cluster.command("kubectl get events -A").output) ?? []
  return line === undefined ? [] : [`an image is a stand-in: ${line}`]
}

const hasPassed = (cluster: HeadlessCluster): boolean => cluster.scenarioRun?.status === "passed"

function passesAfter(cluster: HeadlessCluster, line: string, time: Micros): boolean {
  cluster.command(line)
  cluster.runUntil(() => cluster.hasEnded, time, pollInterval)
  return hasPassed(cluster)
}

/** What learners try without a diagnosis. The attempts follow each other in one cluster. */
function blindAttempts({ workloads, causes }: Incident): readonly string[] {
  const inEach = (command: string, ...others: readonly string[]): string =>
    [...new Set([...workloads.map(({ namespace }) => namespace), ...others])]
      .map((namespace) => `kubectl ${command} -n ${namespace}`)
      .join("; ")
  const restarts = [
    inEach("delete pods --all --wait=false"),
    `${inEach("rollout restart deployments,statefulsets,daemonsets", "kube-system")}; for n in 1 2 3; do ssh node-$n systemctl restart kubelet; done`,
  ]
  return [
    inEach("rollout undo deployments,statefulsets"),
    ...(causes.every((cause) => cause.restartRepairs) ? [] : restarts),
  ]
}

function falsePasses(opened: HeadlessCluster, incident: Incident): readonly string[] {
  const cluster = opened.fork()
  if (passesAfter(cluster, "true", observationTime)) return ["doing nothing passes"]
  const blind = blindAttempts(incident).find((line) => passesAfter(cluster, line, observationTime))
  // A shortcut for one cause is tried together with the repair of the other.
  const shortcuts = incident.causes.flatMap((cause) =>
    (cause.shortcuts ?? []).map((line) =>
      scriptOf(incident.causes.map((each) => (each === cause ? line : each.repair))),
    ),
  )
  return [
    ...(blind === undefined ? [] : [`this passes without a repair: ${blind}`]),
    ...shortcuts.flatMap((line) => shortcutProblems(opened.fork(), line)),
  ]
}

/** A shortcut whose commands fail proves nothing. */
function shortcutProblems(cluster: HeadlessCluster, line: string): readonly string[] {
  const { problem } = cluster.command(`set -e\n${line}`)
  if (problem !== "") return [`a shortcut failed: ${line}\n${problem}`]
  return passesAfter(cluster, "true", observationTime) ? [`this passes without a repair: ${line}`] : []
}

function hiddenCauseProblems(cluster: HeadlessCluster, { causes: [first, second] }: Incident): readonly string[] {
  if (!first || !second) return []
  if (passesAfter(cluster, first.repair, observationTime)) return ["repairing only the first cause passes"]
  // The earlier steps of its path may look different, because some Pods are still from before the first repair.
  return missingEvidence(cluster, { ...second, evidence: second.evidence.slice(-1) })
}

/** Runs the model repair in an opened incident, and returns why it does not pass. */
export function repairProblems(cluster: HeadlessCluster, incident: Incident): readonly string[] {
  const { problem } = cluster.command(scriptOf(["set -e", ...repairOf(incident)]))
  if (problem !== "") return [`the repair failed: ${problem}`]
  if (passesAfter(cluster, "true", repairTime)) return []
  const { why = "", evidence = "" } = cluster.scenarioRun?.goals[0] ?? {}
  return [`the repair does not pass: ${why} ${evidence}`.trimEnd()]
}
