// Which Pods are drawn, and in which slots. The overview's canvas reads this.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { HostView, PodView } from "../../../worker/protocol/protocol.ts"
import { world, type World } from "../../cluster/engine/world.ts"
import { settings } from "../../view-state/settings.ts"
import { StableSlots, unscheduledId, type Move } from "./stable-slots.ts"

interface Placement {
  /** The keys of Pods by slot, for each machine and for `unscheduledId`. */
  readonly podsByOwner: ReadonlyMap<string, readonly (string | undefined)[]>
  /** The most slots that any worker has needed since the cluster was opened. */
  readonly podsPerNodeMax: number
  /** How many Pods are drawn. */
  readonly count: number
}

const empty: Placement = { podsByOwner: new Map(), podsPerNodeMax: 0, count: 0 }

const placement = createStore<Placement>()(() => empty)

export const usePlacement = <T>(select: (state: Placement) => T): T => useStore(placement, select)

/** Calls the listener when any drawn Pod changes. Returns a function that unsubscribes. */
export const onPlacementChange = (listener: () => void): (() => void) => placement.subscribe(listener)

export const podSlots = new StableSlots()
const drawnPods = new Map<string, PodView>()

export const drawnPod = (key: string): PodView | undefined => drawnPods.get(key)

/** Updates the slots as the cluster and the namespace filter change. Returns a function that stops it. */
export function trackPlacement(): () => void {
  /** Looks only at what differs from `before`, or at everything without it. */
  const update = (state: World, before: World | undefined): void => {
    const hidden = new Set(settings.getState().hiddenNamespaces)
    const moves = state.podsOn === before?.podsOn ? [] : podMoves(state, before, hidden)
    if (moves.length === 0) return
    const hasMoved = podSlots.move(moves)
    placement.setState(({ podsPerNodeMax }) => ({
      podsByOwner: podSlots.byOwner,
      podsPerNodeMax: hasMoved ? Math.max(podsPerNodeMax, slotsOfFullestWorker(state.hosts)) : podsPerNodeMax,
      count: podSlots.size,
    }))
  }
  const restart = (state: World): void => {
    podSlots.clear()
    drawnPods.clear()
    placement.setState(empty)
    update(state, undefined)
  }
  restart(world.getState())
  const subscriptions = [
    world.subscribe((state, before) => (state.booted === before.booted ? update(state, before) : restart(state))),
    settings.subscribe((state, before) => {
      if (state.hiddenNamespaces !== before.hiddenNamespaces) update(world.getState(), undefined)
    }),
  ]
  return () => subscriptions.forEach((unsubscribe) => unsubscribe())
}

function podMoves(state: World, before: World | undefined, hidden: ReadonlySet<string>): Move[] {
  const moves: Move[] = []
  for (const [node, table] of state.podsOn.entries()) {
    const known = before?.podsOn.get(node)
    if (known === table) continue
    for (const [key, pod] of table.entries()) {
      if (known?.get(key) === pod) continue
      const owner = hidden.has(pod.namespace) || isComponent(state.hosts, pod) ? undefined : ownerOf(state, pod)
      if (owner === undefined) drawnPods.delete(key)
      else drawnPods.set(key, pod)
      moves.push([key, owner])
    }
  }
  for (const [node, known] of before?.podsOn.entries() ?? []) {
    if (state.podsOn.get(node) === known) continue
    for (const key of known.keys()) {
      if (state.pods.has(key)) continue
      drawnPods.delete(key)
      moves.push([key, undefined])
    }
  }
  return moves
}

const ownerOf = ({ nodes }: World, { node }: PodView): string =>
  node === "" ? unscheduledId : (nodes.get(node)?.host ?? node)

/** A static Pod of the control plane is drawn as the component that it runs. */
function isComponent(hosts: ReadonlyMap<string, HostView>, { namespace, name, node }: PodView): boolean {
  const host = namespace === "kube-system" ? hosts.get(node) : undefined
  return host?.role === "control-plane" && host.processes.some((process) => name === `${process.name}-${node}`)
}

function slotsOfFullestWorker(hosts: ReadonlyMap<string, HostView>): number {
  let most = 0
  for (const [owner, slots] of podSlots.byOwner)
    if (hosts.get(owner)?.role === "worker") most = Math.max(most, slots.length)
  return most
}
