import { expect, test } from "vitest"
import { PendingPlayback } from "./pending-playback.ts"

test.each([
  [[], true],
  [[false], true],
  [[true], undefined],
  [[false, false], undefined],
])("after a request to play and frames with playing %j, the pending value is %s", (frames, expected) => {
  const playback = new PendingPlayback()
  playback.request(true)
  for (const playing of frames) playback.onFrame(playing)
  expect(playback.playing).toBe(expected)
})
