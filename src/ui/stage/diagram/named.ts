// What a lesson or scenario names: the targets of its spotlight, its callouts and its camera.
import { useMemo } from "react"
import { createStore, useStore } from "zustand"
import { useWorld, type World } from "../../cluster/engine/world.ts"
import { subjectOf } from "../../view-state/selection.ts"
import { useDisplay } from "./direction.ts"
import { useHighlight } from "./highlight.ts"

/** The keys of further cards to keep in view, without marking or enlarging them. */
const keptInView = createStore<{ readonly keys: readonly string[] }>()(() => ({ keys: [] }))

/** The keys that the current step names, most important first. */
export function useNamedKeys(): readonly string[] {
  const { camera, callouts } = useDisplay()
  const highlighted = useHighlight(({ on }) => on)
  const kept = useStore(keptInView, ({ keys }) => keys)
  return useMemo(
    () => [...new Set([...highlighted, ...callouts.map(({ card }) => card), ...camera, ...kept])],
    [highlighted, callouts, camera, kept],
  )
}

/** Whether a key names this card by itself or by the start of its id, rather than as one of a kind. */
export const isNamed = (keys: readonly string[], id: string): boolean =>
  keys.some((key) => (key.endsWith("*") ? id.startsWith(key.slice(0, -1)) : key === id || key === `nodes/${id}`))

/**
 * The ids that a key names. A plural such as "services" stands for all of that kind, and a key that ends in * for all
 * that start like it. A static Pod is drawn as its component.
 */
export function idsNamed(key: string, ids: readonly string[], hosts: World["hosts"]): readonly string[] {
  const exact = ids.find((id) => id === key || `nodes/${id}` === key)
  if (exact !== undefined) return [exact]
  if (key === "nodes") return ids.filter((id) => hosts.get(id)?.role === "worker")
  const prefix = key.endsWith("*") ? key.slice(0, -1) : `${key}/`
  return ids.filter((id) => id.startsWith(prefix) || key === `pods/kube-system/${id.split("/").toReversed().join("-")}`)
}

function exists(key: string, { hosts, pods, resources }: World): boolean {
  const subject = subjectOf(key, hosts)
  if (subject.type === "process")
    return hosts.get(subject.host)?.processes.some(({ name }) => name === subject.process) ?? false
  return idsNamed(key, [...hosts.keys(), ...pods.keys(), ...resources.keys()], hosts).length > 0
}

/** Those of the keys that name something in the cluster, separated by spaces. */
export const useExistingKeys = (keys: readonly string[]): string =>
  useWorld((state) => keys.filter((key) => exists(key, state)).join(" "))

export const keepCardsInView = (keys: readonly string[]): void => keptInView.setState({ keys })
