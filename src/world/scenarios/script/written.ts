// The page loads this file, so it imports only types from the engine.
import { textAt, valueAt } from "../../../core/base/json-path.ts"
import type { Json } from "../../../core/base/json.ts"
import type { Written } from "../../../core/base/shape/shape.ts"
import type { script as scriptShape } from "./fields.ts"

/**
 * A valid script as files, recordings and runs hold it: a duration is a text such as "90s", and no default is filled
 * in. A field that is not set is absent, never null. To get one from other JSON, call `validateScript`.
 */
export type WrittenScript = Written<typeof scriptShape> & NotAnyJson

/** Without this, TypeScript would accept any `JsonObject` as a script, because all of a script's fields are optional. */
type NotAnyJson = { readonly [index: number]: never }

export type WrittenStep = NonNullable<WrittenScript["timeline"]>[number]
export type WrittenGoal = NonNullable<WrittenScript["goals"]>[number]
export type WrittenTask = NonNullable<WrittenScript["tasks"]>[number]

/** Whether part of the timeline is simulated before the scenario opens. */
export const hasPast = (script: WrittenScript): boolean => script.past !== undefined

export const isLessonScript = (script: WrittenScript): boolean => script.lesson !== undefined

/** A student can also take any other scenario as an exam. */
export const isExamScript = (script: WrittenScript): boolean => script.exam !== undefined

/** Each text is "" if it is missing or has another type. */
interface ScriptSummary {
  readonly title: string
  readonly description: string
  readonly lesson: string
  readonly taskSet: string
  /** The code of a generated incident. */
  readonly incident: string
  /** Whether the field is present, with any value. */
  readonly has: (field: keyof WrittenScript & string) => boolean
}

/** Identifies a script that may be invalid, such as one from a hand-in or from a newer release. Never throws. */
export const summarizeScript = (unchecked: Json | undefined): ScriptSummary => ({
  title: textAt(unchecked, "title"),
  description: textAt(unchecked, "description"),
  lesson: textAt(unchecked, "lesson"),
  taskSet: textAt(unchecked, "taskSet"),
  incident: textAt(unchecked, "diagnosis", "incident"),
  has: (field) => valueAt(unchecked, [field]) !== undefined,
})
