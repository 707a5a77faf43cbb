import { describe, expect, test } from "vitest"
import { comparable, readPodRecording, type PodUpdates } from "../../../dev/testing/pod-recording.ts"
import { PodTranscript } from "../../../dev/testing/pod-transcript.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"

interface RecordingCase {
  readonly name: string
  /** Images to pull beforehand, as "image on node". */
  readonly present: readonly string[]
  /**
   * Back-off jitter makes the simulated and the real run diverge after this time (in ms), so only the part before it is
   * compared.
   */
  readonly until?: number
}

const recordings: readonly RecordingCase[] = [
  { name: "pod-bare", present: ["nginx:1.27 on node-1"] },
  { name: "init-containers", present: ["nginx:1.27 on node-1", "busybox:1.37 on node-1", "nginx:1.27 on node-3"] },
  { name: "crash-loop", present: ["busybox:1.37 on node-2"], until: 50_000 },
  { name: "image-pull-backoff", present: ["nginx:1.27 on node-2"], until: 110_000 },
]

/** Replays the recording's actions on a simulated cluster, and returns the history of its Pods. */
function replay(
  { present, until = Infinity }: RecordingCase,
  actions: readonly { readonly t: number; readonly line: string }[],
  end: number,
): PodTranscript {
  const script = new ClusterScript({ nodes: 3, without: ["scheduler"], delays: { pull: "500ms" } })
  script.execute("run 12s")
  present.forEach((each, i) => {
    const [image, node] = each.split(" on ")
    script.execute(
      `POST /api/v1/namespaces/default/pods ${JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: `before-${i}` }, spec: { nodeName: node, containers: [{ name: "x", image }] } })}`,
    )
  })
  script.execute("run 3s")
  present.forEach((_, i) =>
    script.execute(`DELETE /api/v1/namespaces/default/pods/before-${i} {"gracePeriodSeconds":0}`),
  )
  script.execute("run 5s")
  const transcript = new PodTranscript(script)
  let now = 0
  for (const { t, line } of actions) {
    if (t - now >= 1) transcript.execute(`run ${Math.round(t - now)}ms`)
    transcript.execute(line)
    now = Math.max(now, t)
  }
  transcript.execute(`run ${Math.round(Math.min(end, until) - now)}ms`)
  return transcript
}

/**
 * Masks what differs between the simulated and the real run: Pod IPs, the namespace, and the PodScheduled condition
 * (the simulated Pods are created already bound).
 */
function masked(lines: readonly string[], namespace: string): string[] {
  return lines.map((line) =>
    comparable(line)
      .replaceAll(/10\.244\.\d+\.\d+/g, "IP")
      .replace("PodScheduled True, ", "")
      .replaceAll(`_${namespace}(`, "_default("),
  )
}

/**
 * Truncates each list of `history` to the length that both runs reached, but to no less than half the length of the
 * list in `other`. Does so only if `open` is true, which means that the runs may end at different points.
 */
function common(history: PodUpdates, other: PodUpdates, open: boolean): PodUpdates {
  if (!open) return history
  const cut = (kind: keyof PodUpdates): readonly string[] =>
    history[kind].slice(
      0,
      Math.max(Math.min(history[kind].length, other[kind].length), Math.ceil(other[kind].length / 2)),
    )
  return { statuses: cut("statuses"), events: cut("events") }
}

const compared = ({ statuses, events }: PodUpdates, namespace = "default"): PodUpdates => ({
  statuses: masked(statuses, namespace),
  events: masked(events, namespace),
})

describe("Pod statuses and events match recordings of a real kubelet, in order", () => {
  for (const recordingCase of recordings)
    test(recordingCase.name, () => {
      const recording = readPodRecording(recordingCase.name, recordingCase.until)
      const last = Math.max(...recording.actions.map(({ t }) => t))
      const transcript = replay(recordingCase, recording.actions, Math.max(last + 3_000, recordingCase.until ?? 0))
      for (const [name, recorded] of recording.updates) {
        const [simulated, real] = [compared(transcript.updatesOf(name)), compared(recorded, recordingCase.name)]
        const open = recordingCase.until !== undefined
        expect(common(simulated, real, open), name).toEqual(common(real, simulated, open))
      }
    })
})
