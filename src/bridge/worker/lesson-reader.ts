import type { JsonObject } from "../../base/json.ts"
import { readSaved } from "../../cluster/recording/read.ts"
import { readScenario } from "../../cluster/scenario-file.ts"
import { stagedIn, writeScenario } from "../../cluster/scenario-writing.ts"
import { readDebrief } from "../../lessons/read/debrief.ts"
import { readShelf } from "../../lessons/read/shelf.ts"
import { readLesson } from "../../lessons/read/lesson.ts"
import { faultFacts } from "../views/fault-facts.ts"
import type { LessonAnswer, LessonOrder } from "../../protocol/lesson.ts"
import { typedCommands } from "../views/typed-commands.ts"

/** Handles the page's requests about lessons and scenarios. */
export function answerLesson(order: LessonOrder): LessonAnswer {
  if (order.type === "scenario/read") {
    const read = readScenario(order.text, (name) => (Object.hasOwn(order.files, name) ? order.files[name] : undefined))
    return {
      type: "scenario/read",
      id: order.id,
      ...("problems" in read
        ? { scenario: undefined, problems: read.problems }
        : { scenario: read.scenario, problems: [] }),
    }
  }
  if (order.type === "scenario/faults") return { type: order.type, id: order.id, faults: faultFacts() }
  if (order.type === "scenario/write") {
    const saved = readSaved(order.saved)
    if (!saved.ok) throw new Error(saved.error)
    const staged = stagedIn(saved.value)
    return {
      type: order.type,
      id: order.id,
      ...writeScenario(saved.value, order.from),
      staged: staged && {
        name: "",
        cluster: staged.topology as unknown as JsonObject,
        script: staged.script,
        seed: staged.seed,
      },
    }
  }
  if (order.type === "scenario/debrief") {
    const saved = readSaved(order.saved)
    if (!saved.ok) throw new Error(saved.error)
    return { type: order.type, id: order.id, blocks: readDebrief(order.markdown), commands: typedCommands(saved.value) }
  }
  if (order.type === "lesson/list") {
    return { type: "lesson/listed", id: order.id, library: readShelf(order.files) }
  }
  const read = readLesson(order.files, order.language)
  return {
    type: "lesson/read",
    id: order.id,
    ...("problems" in read ? { lesson: undefined, problems: read.problems } : { lesson: read, problems: [] }),
  }
}
