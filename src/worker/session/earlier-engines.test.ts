import { assert, expect, test } from "vitest"
import { inStartingCluster } from "../../teaching/lessons/check/attempts.ts"
import { readLesson } from "../../teaching/lessons/read/lesson.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import { experimentLesson } from "../fixtures/experiment-lesson.ts"
import { FakePage } from "../fixtures/page.ts"
import type { Saved } from "../protocol/time.ts"

/** A recording of the lesson, with an answer to the step of this id. */
function answered(id: string): Saved {
  const lesson = readLesson(experimentLesson)
  assert("steps" in lesson)
  const saved = inStartingCluster(lesson, (cluster) => {
    cluster.sendToRunner({ type: "play/answer", id, answer: "replicas=3" })
    return writeSaved(savedAt(cluster.recording, cluster.now))
  })
  assert(typeof saved !== "string")
  return saved
}

async function savedAgain(saved: Saved): Promise<Saved> {
  const page = new FakePage(1)
  page.send({ type: "open", id: 0, from: { type: "file", text: JSON.stringify(saved) } })
  while (!(page.last("opened") ?? page.last("refused"))) await page.advance()
  page.send({ type: "save", id: 1 })
  await page.advance()
  const again = page.last("saved")?.saved
  assert(again)
  return again
}

test("a lesson with a passed experiment names the engine on which it began, however often it is saved @slow", async () => {
  const upgraded = await savedAgain({ ...answered("size"), engine: "earlier" })
  expect(await savedAgain(upgraded)).toMatchObject({ engine: engineId, earlierEngines: ["earlier"] })
})

test("other recordings name no earlier engine @slow", async () => {
  expect(await savedAgain(answered("size"))).not.toHaveProperty("earlierEngines")
  expect(await savedAgain({ ...answered("prediction"), engine: "earlier" })).not.toHaveProperty("earlierEngines")
})
