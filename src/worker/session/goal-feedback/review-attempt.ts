// Adds a review of the learner's own changes to the diagnosis of a goal.
import { textAt } from "../../../core/base/json-path.ts"
import { micros, type Micros } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { isCause, type Reason } from "../../../teaching/diagnosis/cause.ts"
import { apiSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import { awaitsRestart, reviewMachine } from "../../../teaching/why/review/machine-files.ts"
import { fieldsOf, reviewObjects } from "../../../teaching/why/review/review.ts"
import { changedObjects } from "../../../teaching/why/review/work.ts"
import type { TaskView } from "../../../world/scenarios/task-view.ts"
import type { ScenarioRunView } from "../../../world/scenarios/view.ts"
import type { GoalDiagnosis, GoalQuestion } from "../../protocol/scenario.ts"
import type { Action } from "./attempts.ts"
import { failedChange, unusedFiles, uselessRollback } from "./review-commands.ts"
import { scopeOf, taskOf, wordsOfCheck } from "./task-checks.ts"
import { taskStart } from "./task-start.ts"

export interface Attempt {
  readonly kernel: Kernel
  readonly actions: readonly Action[]
  readonly run: ScenarioRunView
  readonly question: GoalQuestion
  /** Earlier changes are not reviewed. */
  readonly notBefore?: Micros
}

const remarksMax = 2
const causesMax = 3

export function withReview<Diagnosis extends GoalDiagnosis>(
  diagnosis: Diagnosis,
  { kernel, actions, run, question, notBefore }: Attempt,
): Diagnosis {
  const tasks = run.taskList?.tasks ?? []
  const task = taskOf(run, question.goal)
  const isOfTask = scopeOf(run, task)

  const since = micros(Math.max(taskStart(run, question), notBefore ?? 0))
  const ctx = { ...apiSnapshot(kernel), since }
  const commands = tasks.length <= 1 ? actions.filter(({ input }) => input.at >= since) : []
  const objects = changedObjects(ctx).filter(({ metadata }) => isOfTask(metadata.namespace ?? metadata.name))
  const hosts = kernel.hosts.filter(({ id, spec, removed }) => kernel.owns(id) && !removed && isOfTask(spec.name))
  const advice = run.goals.find(({ name }) => name === question.goal)?.why ?? ""
  const feedback = `${advice} ${diagnosis.text}`
  // kubeadm and its package rewrite the kubelet's files, and the restart is a later step of the upgrade.
  const isUpgrading = commands.some(({ text }) => /kubeadm upgrade|install .*kubeadm/.test(text))
  // A check that names a file may only read it, unless the learner has applied that file before.
  const isMeantForUse = (path: string): boolean =>
    !feedback.includes(path) ||
    commands.some(({ text }) => /\b(apply|create|replace) /.test(text) && text.includes(`-f ${path}`))
  const remarks = onePerKind([
    ...failedChange(kernel, commands, question.given ?? []),
    ...uselessRollback(commands, ctx),
    ...unusedFiles(kernel, commands, ctx).filter(({ about }) => isMeantForUse(textAt(about, "path"))),
    ...hosts
      .flatMap((host) => reviewMachine(host, since, ctx.epochMicros))
      .filter((remark) => !(isUpgrading && isCause(remark, awaitsRestart))),
    ...reviewObjects(objects, ctx, feedback),
  ])
    .filter((remark) => !task || checkFor(remark, task, kernel) === question.goal)
    .slice(0, remarksMax)
  return { ...diagnosis, causes: [...remarks, ...diagnosis.causes].slice(0, causesMax) }
}

/** The failed check that reads what a remark is about, or else the first. */
function checkFor(remark: Reason, task: TaskView, kernel: Kernel): string | undefined {
  const { kind = "", name = "", ...details } = remark.about
  const scoreOf = (goal: string): number => {
    const words = wordsOfCheck(kernel, goal)
    const count = (names: readonly (string | number)[]): number =>
      names.filter((each) => words.has(String(each))).length
    return (
      3 * count([...fieldsOf(remark), ...Object.values(details).filter(Boolean)]) + count([kind, name].filter(Boolean))
    )
  }
  const failed = (task.review?.checks ?? []).filter(({ passed, repeats }) => !passed && !repeats)
  return failed.map(({ goal }) => goal).toSorted((a, b) => scoreOf(b) - scoreOf(a))[0]
}

const onePerKind = (reasons: readonly Reason[]): readonly Reason[] =>
  reasons.filter((each, i) => reasons.findIndex(({ say }) => say === each.say) === i)
