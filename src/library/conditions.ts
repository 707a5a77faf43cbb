import { compile } from "../core/cel/compile.ts"
import { ExpressionError } from "../core/cel/syntax.ts"
import { readerOfKernel } from "../world/cluster/cluster-reader.ts"
import { etcdDown } from "../world/scenarios/conditions/objects.ts"
import { vocabularyOf } from "../world/scenarios/conditions/vocabulary.ts"
import { evaluateExpression } from "../world/scenarios/evaluate-expression.ts"
import { invalid, OrreryError } from "./errors.ts"
import type { Simulation } from "./simulation.ts"

/** One check of what `waitFor` waits for. `why` explains an expression that has no value. */
export type Check = () => Promise<{ readonly value: unknown; readonly why?: string }>

export function checkOf(simulation: Simulation, condition: unknown): Check {
  if (typeof condition === "function") return () => call(condition as () => unknown)
  if (typeof condition !== "string") throw invalid("condition must be a function or a CEL expression")
  const compiled = compile(condition, vocabularyOf({}, []))
  if (compiled instanceof ExpressionError) throw invalid(`condition: ${compiled.message}`)
  return () => {
    const result = evaluateExpression(condition, undefined, readerOfKernel(simulation.kernel))
    if ("error" in result) return Promise.resolve({ value: false, why: result.error })
    if (typeof result.value !== "boolean") throw invalid(`condition must be true or false, but is ${result.text}`)
    return Promise.resolve(result)
  }
}

/** As for an expression, objects that cannot be read yet are a reason to keep waiting. */
async function call(condition: () => unknown): ReturnType<Check> {
  try {
    return { value: await condition() }
  } catch (error) {
    if (error instanceof OrreryError && error.message === etcdDown) return { value: false, why: etcdDown }
    throw error
  }
}
