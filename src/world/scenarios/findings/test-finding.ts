// The finding of a test that has failed: what it tried in the copy of the cluster, and what came of it.
import { formatDuration } from "../../../core/base/duration.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { seconds } from "../../../core/base/time.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { valueIn } from "../conditions/vocabulary.ts"
import { workloadFacts } from "../conditions/workloads.ts"
import type { Condition } from "../script/reader.ts"
import type { Disruption, Operation, Test } from "../script/test.ts"
import type { TestRun } from "../tests/test-state.ts"
import type { TestFinding, Lead, Statement } from "./contract.ts"
import { findingFrom, statementsOn } from "./explain.ts"
import { objectsOf } from "./near-misses.ts"
import { workloadReadiness } from "./readiness.ts"
import { code, lastLines, listed } from "./wording.ts"
import { exitErrorKey, type ExitError } from "../../../machine/containers/programs/startup.ts"

type Command = Extract<Operation, { readonly type: "run" }>

/** Undefined if the test has done nothing in the copy, and nothing can be said about its result. */
export function testFinding(ctx: EvalContext, test: Test, testRun: TestRun): TestFinding | undefined {
  const done = test.slice(0, testRun.index + 1)
  const finding = findingFrom([
    ...failuresOf(ctx, test.slice(testRun.index), testRun),
    ...kubeletErrors(ctx, done, testRun.line),
  ])
  const trial = trialText(ctx, done, testRun.line ?? "")
  if (!finding) return trial === undefined ? undefined : { text: "", trial, symptom: "", leads: [] }
  const { claims: _claims, text, observed, ...rest } = finding
  const inTrial = (result: string): string => (trial === undefined ? result : `${trial} ${result}`)
  return {
    ...rest,
    text: inTrial(text),
    ...(observed !== undefined && { observed: inTrial(observed) }),
    ...(trial !== undefined && { trial }),
    symptom: "",
  }
}

/** A condition that gets no more time than this describes the cluster as it is, and does not wait for it to change. */
const immediate = seconds(3)

function failuresOf(
  ctx: EvalContext,
  [failed, ...later]: Test,
  { exit, working, line = "" }: TestRun,
): readonly Statement[] {
  if (failed?.type === "run") return commandFailure(ctx, failed, line, exit)
  if (failed?.type === "let") return statementsOn(ctx, failed.value)
  if (failed?.type === "survives")
    return unreadyWorkloads(ctx, (kind, namespace, name) =>
      working.some(({ title }) => title === `${kind} ${namespace}/${name}`),
    )
  if (failed?.type !== "expect") return []
  const end = later.findIndex((each) => each.type !== "expect" || each.within > immediate)
  const conditions = [failed, ...(end < 0 ? later : later.slice(0, end))]
  // Only its author can say what the output of a long script means.
  const isExplained = ({ uses }: Condition): boolean => !uses.has("output") || isReadable(line) || !failed.say
  return conditions.flatMap((each) =>
    each.type === "expect" && isExplained(each.condition) ? statementsOn(ctx, each.condition) : [],
  )
}

/** "Why?" does not see the copy, in which a reboot may have undone a repair. A machine that has not joined has no Node. */
function kubeletErrors(ctx: EvalContext, done: Test, line = ""): readonly Statement[] {
  const failed = done.at(-1)
  const needsKubelet =
    failed?.type === "run"
      ? line.includes("kubelet")
      : failed?.type === "expect" && !failed.condition.uses.has("output")
  // Just after a reboot, a kubelet may also have exited because its runtime had not started yet.
  if (!needsKubelet) return []
  const used = done.map((each) => each.type === "run" && each.node?.text(ctx, valueIn(ctx)))
  const nodes = objectsOf(ctx, "Node").map(({ metadata }) => metadata.name)
  return ctx.reader.machines().flatMap(({ name, disk, kubelet }) => {
    const error = disk.read(exitErrorKey("kubelet")) as ExitError | undefined
    const isAffected = used.includes(name) && nodes.includes(name) && !kubelet?.running
    return error && isAffected ? [{ found: `The kubelet on ${code(name)} exited with ${code(error.message)}` }] : []
  })
}

function unreadyWorkloads(
  ctx: EvalContext,
  isInvolved: (kind: string, namespace: string, name: string) => boolean,
): readonly Statement[] {
  const { store } = ctx.reader
  return ["Deployment", "StatefulSet", "DaemonSet"]
    .flatMap((kind) => objectsOf(ctx, kind))
    .filter(({ kind, metadata }) => isInvolved(kind, metadata.namespace ?? "", metadata.name))
    .flatMap((workload) =>
      store && !workloadFacts(store, workload).rolledOut ? (workloadReadiness(ctx, workload) ?? []) : [],
    )
}

function commandFailure(
  ctx: EvalContext,
  command: Command,
  line: string,
  exit: number | undefined,
): readonly Statement[] {
  const output = exit === undefined ? "" : textAt(ctx.params, "output").trim()
  if (command.fails && exit === 0) return isReadable(line) ? [{ found: "That succeeded", should: "fail" }] : []
  const words = line.split(/[^\w.-]+/)
  const stuck = unreadyWorkloads(
    ctx,
    (_, namespace, name) =>
      words.includes("rollout") && words.includes(name) && ["default", ...words].includes(namespace),
  )
  if (stuck.length > 0) return stuck
  const leads = commandLeads(ctx, command, line)
  if (exit === undefined) return [{ found: "That did not finish", leads }]
  // A script that judges its own results may well have expected the errors that it printed.
  const judgesItself = /(^|\s)(!|\|\||if|exit|grep|diff|test|\[)\s/.test(line)
  const ending = output.split("\n").slice(-6)
  // curl follows its error with a paragraph of advice.
  const error =
    ending.findLast((each) => each.startsWith("curl:")) ?? ending.slice(-3).findLast((each) => errorPattern.test(each))
  if (error !== undefined && (isReadable(line) || !judgesItself))
    return [{ found: `That failed with ${lastLines(error)}`, leads }]
  if (!isReadable(line) || judgesItself) return []
  return [{ found: output === "" ? "That failed" : `That failed, and printed ${lastLines(output)}`, leads }]
}

/** The parts of the cluster that a command depends on. */
function commandLeads({ newPod }: EvalContext, { isInPod }: Command, line: string): readonly Lead[] {
  if (/\b(nslookup|dig) /.test(line)) return [{ type: "object", key: "services/kube-system/kube-dns" }]
  const [, host, port = "80"] = /\bhttp:\/\/([\w.-]+)(?::(\d+))?/.exec(line) ?? []
  if (host === undefined) return line.includes("kubectl") ? [{ type: "control-plane" }] : []
  return [{ type: "request", from: "", namespace: isInPod ? (newPod?.namespace ?? "") : "", host, port: Number(port) }]
}

const errorPattern =
  /\b(error|fatal|failed|forbidden|denied|refused|invalid|unauthorized|cannot|can't|unable(?! to find image)|not found|no such|timed out)\b|^wget:/i

/** Whether a learner can take a command in at a glance. */
const isReadable = (line: string): boolean =>
  line.length <= 150 && !/[\n|;]|[$<]\(|^(test|\[|grep|timeout|!) /.test(line.trim())

const disruptions: Readonly<Record<Disruption, string>> = {
  NewPods: "replaced the Pods",
  Reboot: "rebooted the machines",
  Time: "let a few minutes pass",
}

const disruptiveCommand = /\b(reboot|restart|drain|kubectl delete)\b/

/**
 * The test's last action, and the disruptions before it. Without these words, a learner would look for the result in
 * their own cluster. `lastLine` is the latest command as it ran.
 */
function trialText(ctx: EvalContext, done: Test, lastLine: string): string | undefined {
  const lastCommand = done.findLast(({ type }) => type === "run")
  const actions = done.flatMap((operation) => {
    const isEarlierCommand = operation.type === "run" && operation !== lastCommand
    const line = isEarlierCommand ? operation.line.text(ctx, valueIn(ctx)) : lastLine
    const text = actionText(ctx, operation, line)
    const isDisruption = operation.type === "run" ? disruptiveCommand.test(line) : operation.type !== "traffic"
    return text === undefined ? [] : [{ text, isDisruption }]
  })
  const named = actions
    .filter(({ isDisruption }, i) => isDisruption || i === actions.length - 1)
    .map(({ text }) => text)
  const waited = done.findLast(({ type }) => type === "wait")
  if (named.length === 0 && waited?.type === "wait") named.push(`waited for ${formatDuration(waited.time)}`)
  return named.length === 0 ? undefined : `In a copy of the cluster, the check ${listed(named, "and then")}.`
}

function actionText(ctx: EvalContext, operation: Operation, line: string): string | undefined {
  if (operation.type === "survives") return disruptions[operation.disruption]
  if (operation.type === "fault")
    return operation.kind === "GitPush" ? "pushed a commit" : `injected the fault ${code(operation.kind)}`
  if (operation.type === "traffic") return "sent a stream of requests"
  if (operation.type !== "run") return undefined
  const node = operation.node && code(operation.node.text(ctx, valueIn(ctx)))
  if (node !== undefined && /(^|&& )reboot$/.test(line.trim())) return `rebooted ${node}`
  const where = node === undefined ? (operation.isInPod ? " in a new Pod" : "") : ` on ${node}`
  return `ran ${isReadable(line) ? code(line) : "a test script"}${where}`
}
