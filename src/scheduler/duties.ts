import { Table } from "../base/table.ts"
import type { Micros } from "../base/time.ts"
import type { Duties } from "../client/candidate.ts"
import { hearRecorder, isRecorderTag } from "../client/event-recorder.ts"
import { hearSeries, isSeriesTag, seriesRecorder } from "../client/event-series.ts"
import { concerns, follow, hearInformer } from "../client/informer.ts"
import { asker } from "./asker.ts"
import type { Context } from "../sim/types.ts"
import { emptyCluster } from "./cluster.ts"
import { noDecisions } from "./decisions.ts"
import { isWriteTag } from "./pod-writes.ts"
import { emptyQueue } from "./queue.ts"
import type { SchedulerState, Scheduling } from "./scheduler-state.ts"
import { isTurn, onTurn, onWritten, work } from "./scheduling.ts"
import { newInformers, onChanges } from "./watching.ts"

/**
 * While it is the leader, the scheduler watches Pods and Nodes and schedules one Pod at a time. Binding is
 * asynchronous: the Pod is assumed on its node immediately.
 */
export const duties: Duties<SchedulerState> = {
  begin(elected, context) {
    const { net, client, informers } = Object.assign(elected, newScheduling(context))
    for (const each of Object.values(informers)) follow(context, net, client, each)
  },

  onTimer(state, context, body) {
    if (isTurn(body)) return onTurn(state, context, body)
    for (const each of Object.values(state.informers))
      if (concerns(each, body)) hearInformer(context, state.net, state.client, each, body)
  },

  onHeard(state, context, heard) {
    const { net, client, informers } = state
    if (isRecorderTag(heard.tag)) return hearRecorder(context, net, client, state.events, heard)
    if (isSeriesTag(heard.tag)) return hearSeries(context, net, client, state.series, heard)
    if (isWriteTag(heard.tag)) return onWritten(state, context, heard.tag, heard)
    for (const [name, each] of Object.entries(informers))
      if (concerns(each, heard)) onChanges(state, context, name, hearInformer(context, net, client, each, heard))
    state.ready ||= Object.values(informers).every(({ synced }) => synced)
    work(state, context)
  },
}

const newScheduling = ({ hostName, firstRelease }: Context): Scheduling => ({
  series: seriesRecorder("default-scheduler", `default-scheduler-${hostName}`, asker),
  informers: newInformers(firstRelease),
  cluster: emptyCluster(),
  queue: emptyQueue(),
  decisions: noDecisions(),
  preemptions: new Table(),
  preparing: new Table(),
  ready: false,
  freeAt: 0 as Micros,
  isReporting: false,
  startIndex: 0,
})
