// Adds a review of the learner's own changes to the diagnosis of a goal.
import { textAt } from "../../../core/base/json-path.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { Input } from "../../../core/sim/recording.ts"
import type { Reason } from "../../../teaching/why/contract.ts"
import { apiSnapshot } from "../../../teaching/why/not/snapshot.ts"
import { reviewMachine } from "../../../teaching/why/review/machine-files.ts"
import { reviewObjects } from "../../../teaching/why/review/review.ts"
import { changedObjects } from "../../../teaching/why/review/work.ts"
import type { ScenarioRunView } from "../../../world/scenarios/view.ts"
import type { GoalDiagnosis, GoalQuestion } from "../../protocol/scenario.ts"
import { failedChange, unusedFiles } from "./review-commands.ts"
import { taskStart } from "./task-start.ts"

export interface Attempt {
  readonly kernel: Kernel
  readonly inputs: readonly Input[]
  readonly run: ScenarioRunView
  readonly question: GoalQuestion
}

const remarksMax = 2
const causesMax = 3

export function withReview(diagnosis: GoalDiagnosis, { kernel, inputs, run, question }: Attempt): GoalDiagnosis {
  const tasks = run.taskList?.tasks ?? []
  const task = tasks.find(({ review }) => review?.checks.some(({ goal }) => goal === question.goal))
  // The checks of a task are shown together, so the first that has failed speaks for all.
  if (task && task.review?.checks.find(({ passed }) => !passed)?.goal !== question.goal) return diagnosis
  const words = new Set(task?.text.split(/[^\w-]+/))
  const isOfTask = (name: string): boolean => tasks.length <= 1 || words.has(name)

  const since = taskStart(run, question)
  const ctx = { ...apiSnapshot(kernel), since }
  const commands = tasks.length <= 1 ? inputs.filter(({ at }) => at >= since) : []
  const objects = changedObjects(ctx).filter(({ metadata }) => isOfTask(metadata.namespace ?? metadata.name))
  const hosts = kernel.hosts.filter(({ id, spec, removed }) => kernel.owns(id) && !removed && isOfTask(spec.name))
  const feedback = `${run.goals.find(({ name }) => name === question.goal)?.why} ${diagnosis.text}`
  // kubeadm rewrites the kubelet's files, and the restart is a later step of the upgrade.
  const isUpgrading = commands.some(({ body }) => JSON.stringify(body).includes("kubeadm upgrade"))
  const remarks = onePerKind([
    ...failedChange(kernel, commands, question.given ?? []),
    // A check that names a file reads the file itself.
    ...unusedFiles(kernel, commands, ctx).filter(({ about }) => !feedback.includes(textAt(about, "path"))),
    ...hosts
      .flatMap((host) => reviewMachine(host, since, ctx.epochMicros))
      .filter(({ say }) => !(isUpgrading && say === "review/not-restarted")),
    ...reviewObjects(objects, ctx, feedback),
  ]).slice(0, remarksMax)
  return { ...diagnosis, causes: [...remarks, ...diagnosis.causes].slice(0, causesMax) }
}

const onePerKind = (reasons: readonly Reason[]): readonly Reason[] =>
  reasons.filter((each, i) => reasons.findIndex(({ say }) => say === each.say) === i)
