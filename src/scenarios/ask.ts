import type { Json } from "../base/json.ts"
import { compile } from "../cel/compile.ts"
import { ExpressionError } from "../cel/syntax.ts"
import type { Micros } from "../base/time.ts"
import type { Scene } from "./conditions/scene.ts"
import type { Sight } from "./conditions/sight.ts"
import { valueIn, vocabularyOf } from "./conditions/vocabulary.ts"
import type { DirectorState } from "./performance.ts"
import { sampleKey, sceneOf } from "./performance.ts"
import { readPlay } from "./script/play.ts"

/** An expression's value and its display text, or the error. */
export type Asked = { readonly value: Json; readonly text: string } | { readonly error: string }

/**
 * Evaluates an expression against the current state, with the variables of the running scenario. It does not affect
 * history.
 */
export function ask(text: string, state: DirectorState | undefined, sight: Sight): Asked {
  const performance = state?.performance
  const read = performance && readPlay(performance.script)
  const expression = compile(text, read && "play" in read ? read.play.vocabulary : vocabularyOf({}, []))
  if (expression instanceof ExpressionError) return { error: expression.message }
  // A probe sends packets, which would change history, so only the results of the scenario's own probes are available.
  const sample: Scene["sample"] = (machine, task) =>
    (task.type === "file" || task.type === "logs" ? sight.read?.(machine, task) : undefined) ??
    performance?.samples.get(sampleKey(machine, task))?.result ?? {
      error: "this call has a result only while an open goal or a step's condition makes the same call",
    }
  const scene = performance ? sceneOf(performance, sight, sample) : bareScene(sight, sample)
  const result = expression.run(scene, valueIn(scene))
  return "value" in result ? { value: result.value, text: expression.text(result.value) } : result
}

/** The evaluation context when no scenario is running: only the cluster. */
const bareScene = (sight: Sight, sample: Scene["sample"]): Scene => ({
  sample,
  sight,
  startedAt: 0 as Micros,
  momentOf: () => undefined,
  answerTo: () => undefined,
  traffic: () => undefined,
  params: {},
})
