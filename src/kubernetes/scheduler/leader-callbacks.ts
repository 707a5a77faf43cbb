import { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import type { LeaderCallbacks } from "../client/candidate.ts"
import { onRecorderReply, isRecorderTag } from "../client/event-recorder.ts"
import { onSeriesReply, isSeriesTag, seriesRecorder } from "../client/event-series.ts"
import { isForInformer, startInformer, onInformerInput } from "../client/informer.ts"
import { schedulerRequester } from "./requester.ts"
import type { Context } from "../../core/sim/types.ts"
import { emptyCluster } from "./cluster.ts"
import { noDecisions } from "./decisions.ts"
import { isWriteTag } from "./pod-writes.ts"
import { emptyQueue } from "./queue.ts"
import type { SchedulerState, Scheduling } from "./scheduler-state.ts"
import { isSchedulerTimer, onSchedulerTimer, onWriteResponse, scheduleNext } from "./scheduling.ts"
import { newInformers, onChanges } from "./event-handlers.ts"

/**
 * The scheduler's handlers for the time that it is the elected leader. It then watches Pods and Nodes and schedules one
 * Pod at a time. Binding is asynchronous: the Pod counts against its node immediately (it is "assumed").
 */
export const leaderCallbacks: LeaderCallbacks<SchedulerState> = {
  begin(elected, context) {
    const { net, client, informers } = Object.assign(elected, newScheduling(context))
    for (const each of Object.values(informers)) startInformer(context, net, client, each)
  },

  onTimer(state, context, body) {
    if (isSchedulerTimer(body)) return onSchedulerTimer(state, context, body)
    for (const each of Object.values(state.informers))
      if (isForInformer(each, body)) onInformerInput(context, state.net, state.client, each, body)
  },

  onReply(state, context, event) {
    const { net, client, informers } = state
    if (isRecorderTag(event.tag)) return onRecorderReply(context, net, client, state.events, event)
    if (isSeriesTag(event.tag)) return onSeriesReply(context, net, client, state.series, event)
    if (isWriteTag(event.tag)) return onWriteResponse(state, context, event.tag, event)
    for (const [name, each] of Object.entries(informers))
      if (isForInformer(each, event))
        onChanges(state, context, name, onInformerInput(context, net, client, each, event))
    state.ready ||= Object.values(informers).every(({ synced }) => synced)
    scheduleNext(state, context)
  },
}

const newScheduling = ({ hostName }: Context): Scheduling => ({
  series: seriesRecorder("default-scheduler", `default-scheduler-${hostName}`, schedulerRequester),
  informers: newInformers(),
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
