// Fills a run's `params` into the texts that the learner reads.
import type { Json } from "../../core/base/json.ts"
import { derivedInContext } from "../../core/base/memo.ts"
import { compile } from "../../core/cel/compile.ts"
import { ExpressionError } from "../../core/cel/syntax.ts"
import type { Scenario } from "./script/scenario.ts"
import type { Task } from "./script/tasks.ts"

type Params = Readonly<Record<string, Json>>
type Texts = Pick<Scenario, "description" | "debrief" | "goals" | "hints" | "taskList">

export const placeholders = /\{\{(.{1,500}?)\}\}/g

/** The result of an expression over parameters. Undefined for anything else, such as a Helm template in an example. */
export function evaluatePlaceholder(
  source: string,
  params: Params,
): { readonly text: string; readonly value?: Json; readonly uses: ReadonlySet<string> } | undefined {
  const variables = Object.fromEntries(Object.keys(params).map((name) => [name, "dyn"] as const))
  const expression = compile<undefined>(source, { variables, functions: {} })
  if (expression instanceof ExpressionError || expression.uses.size === 0) return undefined
  const { uses } = expression
  const result = expression.run(undefined, (name) => params[name])
  return "value" in result ? { text: expression.text(result.value), value: result.value, uses } : { text: "…", uses }
}

const textOf = (source: string, params: Params): string | undefined => evaluatePlaceholder(source, params)?.text

/** Whether a placeholder's expression would be replaced, given the names of the parameters. */
export const isFilled = (source: string, names: readonly string[]): boolean =>
  textOf(source, Object.fromEntries(names.map((name) => [name, null]))) !== undefined

/** A scenario's texts with each `{{ expression }}` over its parameters replaced. */
export const withParams: (scenario: Texts) => (params: Params) => Texts = derivedInContext(
  (scenario: Texts, params: Params): Texts => {
    if (Object.keys(params).length === 0) return scenario
    const fill = (text: string): string =>
      text.replaceAll(placeholders, (whole, source: string) => textOf(source, params) ?? whole)
    const fillTask = (task: Task): Task => ({
      ...task,
      title: fill(task.title),
      text: fill(task.text),
      checks: task.checks.map((check) => ({ ...check, text: fill(check.text) })),
      explanation: fill(task.explanation),
      solution: task.solution.map((command) => ({
        ...command,
        line: fill(command.line),
        ...(command.node !== undefined && { node: fill(command.node) }),
      })),
    })
    const { description, debrief, goals, hints, taskList } = scenario
    return {
      description: fill(description),
      debrief: fill(debrief),
      goals: goals.map((goal) => ({ ...goal, title: goal.title && fill(goal.title), text: fill(goal.text) })),
      hints: hints.map((hint) => ({ ...hint, text: fill(hint.text) })),
      taskList: taskList && { ...taskList, tasks: taskList.tasks.map(fillTask) },
    }
  },
)
