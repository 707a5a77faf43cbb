import type { Opened } from "../../../worker/protocol/time.ts"
import type { Notice } from "../saving/notices.ts"

/** How a replay on this engine compares with the recording. A different hash alone says nothing across engines. */
export function replayNotice({ same, differences, delays }: Opened): Notice {
  if (same) return { say: "another_same", values: {} }
  if (!differences) return { say: "another_unknown", values: {} }
  const [first] = differences
  if (first) return { say: "another_differs", values: { ...first } }
  return { say: delays ? "sameOutcomesLater" : "sameOutcomes", values: {} }
}
