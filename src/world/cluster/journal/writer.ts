import { eventId, type Event } from "../../../core/sim/types.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { JournalWriter, KernelApi } from "../../../core/sim/kernel-api.ts"
import { runnerStateIn } from "../../scenarios/run-state.ts"
import { changesAfter, etcdRevision, etcdSnapshot, isReplacedSince, objectAt } from "../observe.ts"
import { addEntry, emptyJournal, noteStatus, type EntryOrigin, type Journal } from "./journal.ts"
import { markOfDecision, markOfSignal, marksOfPodChange } from "./marks.ts"
import { journalledKeys, machineFailure, objectStatus } from "./statuses.ts"

/** Keeps a cluster's journal. It runs after every event, so it returns early from all but a few kinds. */
export const journalWriter: JournalWriter = {
  initial: emptyJournal,
  handled(kernel, event, actor) {
    const journal = kernel.journal as Journal
    const { body } = event
    if (actor === "etcd") noteObjects(kernel, journal, event)
    else if (actor === "host" || actor === "fabric") noteMachines(kernel, journal, event)
    else if (body.type === "play/turn") noteRepeatedSteps(kernel, journal, event)
    else if (body.type === "cri/StopContainer") {
      const pod = journal.latest.get(journal.podKeys.get(body.uid) ?? "")
      if (pod)
        addEntry(journal, { type: "mark", ...markOfSignal(kernel, pod, body.ids, body.force), ...originOf(event) })
    }
  },
  explained(kernel, cause, evidence) {
    const mark = markOfDecision(kernel, evidence)
    if (mark) addEntry(kernel.journal as Journal, { type: "mark", ...mark, at: kernel.now, event: cause })
  },
}

const originOf = ({ at, from, seq }: Event): EntryOrigin => ({ at, event: eventId(from, seq) })

function noteObjects(kernel: KernelApi, journal: Journal, event: Event): void {
  if (etcdRevision(kernel) === journal.revision) return
  const restored = isReplacedSince(kernel, journal.revision) ? etcdSnapshot(kernel) : undefined
  const { revision, changes } = restored ?? changesAfter(kernel, journal.revision)
  journal.revision = revision
  if (restored)
    for (const key of journal.latest.keys())
      if (journalledKeys.test(key) && !objectAt(kernel, key)) noteStatus(journal, key, undefined, originOf(event))
  for (const change of changes) {
    const { key, object, before } = change
    if (!journalledKeys.test(key)) continue
    const origin = { ...originOf(event), revision: change.revision }
    noteStatus(journal, key, object && objectStatus(kernel, object, journal.latest.get(key)?.status), origin)
    if (!object && key.startsWith("nodes/")) noteMachines(kernel, journal, event)
    if (object?.["kind"] === "Pod" && before?.["kind"] === "Pod")
      for (const mark of marksOfPodChange(kernel, key, before as Pod, object as Pod))
        addEntry(journal, { type: "mark", ...mark, ...origin })
  }
}

function noteMachines(kernel: KernelApi, journal: Journal, event: Event): void {
  // Disconnecting one machine can cut off others, so look at all of them. A new machine may reuse a name.
  const hosts = new Map(kernel.hosts.map((host) => [host.spec.name, host]))
  for (const [name, host] of hosts) {
    const state = machineFailure(kernel, host)
    noteStatus(journal, `hosts/${name}`, state && { state, look: "failed" }, originOf(event))
  }
}

function noteRepeatedSteps(kernel: KernelApi, journal: Journal, event: Event): void {
  const runState = runnerStateIn(kernel)?.runState
  for (const key of runState?.repeats.keys() ?? [])
    if (runState?.steps.get(key)?.at === event.at) addEntry(journal, { type: "step", key, ...originOf(event) })
}
