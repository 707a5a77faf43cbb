import { equalJson } from "../../../core/base/json.ts"
import { readFields, TemplateError, type Template } from "../template.ts"
import { taskHeadShape, type TaskHead } from "./format.ts"

/** A task before its placeholders are filled in. Its id is its file's name without the folder and the extension. */
export interface BankTask extends Template, TaskHead {
  readonly id: string
}

/** Sorted by id, so that moving a file changes no exam. */
export type Bank = readonly BankTask[]

/** Reads the bank from its files, by their paths. Throws a `TemplateError` for an invalid one. */
export function readBank(files: Readonly<Record<string, string>>): Bank {
  const bank = Object.entries(files)
    .filter(([path]) => /\.ya?ml$/.test(path))
    .map(([path, text]) => readTask({ path, text }))
    .toSorted((a, b) => (a.id < b.id ? -1 : 1))
  const repeated = bank.find(({ id }, i) => id === bank[i - 1]?.id)
  if (repeated) throw new TemplateError(repeated, `another task is also named ${repeated.id}`)
  return bank
}

function readTask(template: Template): BankTask {
  const id = template.path.replaceAll(/^.*\/|\.ya?ml$/g, "")
  if (!/^[a-z][-a-z0-9]{0,38}[a-z0-9]$/.test(id))
    throw new TemplateError(template, "name the file with up to 40 lower case letters, digits and hyphens")
  return { ...template, id, ...readFields(template, taskHeadShape) }
}

/** The most workers that the tasks of one cluster may have to themselves. */
const dedicatedNodesMax = 4

/** Whether the task can share a cluster with those others. */
export function fitsWith(task: BankTask, others: readonly BankTask[]): boolean {
  const dedicated = [task, ...others].reduce((sum, { nodes = 0 }) => sum + nodes, 0)
  return dedicated <= dedicatedNodesMax && others.every((other) => !conflicts(task, other))
}

function conflicts(a: BankTask, b: BankTask): boolean {
  if (a === b || a.alone || b.alone || a.locks?.some((lock) => b.locks?.includes(lock))) return true
  return Object.entries(a.cluster ?? {}).some(([field, value]) => !equalJson(value, b.cluster?.[field] ?? value))
}
