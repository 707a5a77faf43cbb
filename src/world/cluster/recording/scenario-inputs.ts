import { isObject, whyNotJson, type JsonObject } from "../../../core/base/json.ts"
import { yamlCharactersMax } from "../../../core/api/yaml-limits.ts"
import { answerMax } from "../../scenarios/culprit.ts"
import { micros } from "../../../core/base/time.ts"
import { warmUpMax, type AttemptStamp, type ScenarioInput } from "../../scenarios/inputs.ts"
import { RecordingError, type FieldReader } from "./fields.ts"
import { studentMax } from "./limits.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { integerShape } from "../../../core/base/shape/scalars.ts"
import { scalar, type Shape } from "../../../core/base/shape/shape.ts"
import { timeFactorShape } from "../../../core/base/time-limit.ts"
import type { WrittenScript } from "../../scenarios/script/written.ts"
import { validateScript } from "../../scenarios/script/validate.ts"

/** The allowed fields of each scenario runner input. */
export const scenarioInputFields: Readonly<Record<ScenarioInput["type"], readonly string[]>> = {
  "play/start": ["script", "seed", "hides", "student", "timeFactor", "attempt", "warmUp"],
  "play/update": ["script"],
  "play/mark": ["name"],
  "play/answer": ["id", "answer"],
  "play/check": ["goal"],
  "play/hint": ["hint"],
  "play/submit": [],
  "play/reveal": [],
  "play/fault": ["fault"],
  "play/recover": ["cue"],
  "play/end": [],
}

const nameMax = 100

/** Validates a scenario runner input from an untrusted recording. */
export function readScenarioInput(fields: FieldReader, type: ScenarioInput["type"]): ScenarioInput {
  switch (type) {
    case "play/start":
      return {
        type,
        script: scriptIn(fields),
        ...(fields.get("seed") === undefined ? {} : { seed: fields.integer("seed", 0, 2 ** 31 - 1) }),
        ...(fields.get("hides") === true ? { hides: true as const } : {}),
        ...(fields.get("student") === undefined ? {} : { student: fields.text("student", studentMax) }),
        ...(fields.get("timeFactor") === undefined
          ? {}
          : { timeFactor: shapedIn(fields, "timeFactor", timeFactorShape) }),
        ...(fields.get("attempt") === undefined ? {} : { attempt: attemptIn(fields) }),
        ...(fields.get("warmUp") === undefined ? {} : { warmUp: micros(fields.integer("warmUp", 0, warmUpMax)) }),
      }
    case "play/update":
      return { type, script: scriptIn(fields) }
    case "play/mark":
      return { type, name: fields.text("name", nameMax) }
    case "play/answer":
      return { type, id: fields.text("id", nameMax), answer: fields.text("answer", answerMax) }
    case "play/check":
      return { type, goal: fields.text("goal", nameMax) }
    case "play/hint":
      return { type, hint: fields.integer("hint", 0, 1_000) }
    case "play/recover":
      return { type, cue: fields.text("cue", nameMax) }
    case "play/fault":
      return { type, fault: faultIn(fields) }
    default:
      return { type }
  }
}

const count = integerShape(1, Number.MAX_SAFE_INTEGER)
const flag = optional(scalar({ const: true }, (value) => (value === true ? value : undefined), "true"))
const attemptShape = record({ startedAt: count, number: count, sawAnswer: flag, withholdsDebrief: flag })

function attemptIn(fields: FieldReader): AttemptStamp {
  const { startedAt, number, sawAnswer, withholdsDebrief } = shapedIn(fields, "attempt", attemptShape)
  return { startedAt, number, ...(sawAnswer && { sawAnswer }), ...(withholdsDebrief && { withholdsDebrief }) }
}

function shapedIn<T>(fields: FieldReader, field: string, shape: Shape<T>): T {
  const value = fields.get(field) ?? null
  const [problem] = shape.problems(value, fields.pathOf(field))
  if (problem) throw new RecordingError(`${problem.path}: ${problem.message}`)
  return shape.parse(value)
}

const scriptIn = (fields: FieldReader): WrittenScript =>
  validScript(mappingIn(fields, "script"), fields.pathOf("script"))

/** A fault is validated as the only step of a script. */
function faultIn(fields: FieldReader): JsonObject {
  const fault = mappingIn(fields, "fault")
  validScript({ timeline: [{ name: "fault", at: "0s", fault }] }, fields.pathOf("fault"))
  return fault
}

function mappingIn(fields: FieldReader, field: string): JsonObject {
  const value = fields.get(field)
  if (
    !isObject(value) ||
    whyNotJson(value, "", 30) !== undefined ||
    JSON.stringify(value).length > 2 * yamlCharactersMax
  )
    throw new RecordingError(`${fields.pathOf(field)}: must be a mapping within the size and nesting limits`)
  return value
}

function validScript(value: JsonObject, path: string): WrittenScript {
  const read = validateScript(value)
  if ("script" in read) return read.script
  const [problem] = read.problems
  throw new RecordingError(`${path}.${problem?.path}: ${problem?.message}`)
}
