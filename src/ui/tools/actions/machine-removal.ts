import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { HostView } from "../../../worker/protocol/protocol.ts"
import { useShallow } from "zustand/react/shallow"
import { useWorld } from "../../cluster/engine/world.ts"

/** A machine or zone whose removal awaits confirmation. */
export type Removal = { readonly type: "node" | "zone"; readonly name: string }

const removalStore = createStore<{ readonly removal: Removal | undefined }>()(() => ({ removal: undefined }))

export const useRemoval = (): Removal | undefined => useStore(removalStore, ({ removal }) => removal)

/** Opens the confirmation dialog for a removal, or closes it. */
export const confirmRemoval = (removal: Removal | undefined): void => removalStore.setState({ removal })

/** A zone, and whether it can be removed. That is possible only if all its machines are workers. */
export interface Zone {
  readonly zone: string
  readonly removable: boolean
}

/** The zones that have machines, sorted by name. */
export function zonesOf(hosts: Iterable<HostView>): readonly Zone[] {
  const zones = new Map<string, boolean>()
  for (const { zone, role } of hosts) if (zone !== "") zones.set(zone, (zones.get(zone) ?? true) && role === "worker")
  return [...zones].map(([zone, removable]) => ({ zone, removable })).sort((a, b) => (a.zone < b.zone ? -1 : 1))
}

export function useZones(): readonly Zone[] {
  const all = useWorld(
    useShallow(({ hosts }) => zonesOf(hosts.values()).map(({ zone, removable }) => `${removable ? "-" : "="}${zone}`)),
  )
  return all.map((text) => ({ zone: text.slice(1), removable: text.startsWith("-") }))
}
