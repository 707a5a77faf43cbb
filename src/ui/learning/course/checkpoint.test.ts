import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { progressStore, setLessonRecord } from "./progress.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"

test("a lesson's checkpoint moves once, with the times of its own cluster", () => {
  for (const id of ["open", "other"]) setLessonRecord(id, { cluster: id, checkpoint: { at: seconds(90), branch: 1 } })
  const delays = { 1: [80, 100].map((from, i) => ({ from: seconds(from), firstInput: i + 2, by: seconds(5) })) }
  currentCluster.setState({ id: "open", delays })
  currentCluster.setState({ id: "other" })
  expect(progressStore.getState().journeys).toMatchObject({
    open: { checkpoint: { at: seconds(95) } },
    other: { checkpoint: { at: seconds(90) } },
  })
})
