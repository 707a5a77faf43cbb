// Draws the learner's next incident before they ask for it, so that the engine can simulate its past in the meantime.
import { useEffect } from "react"
import type { Level } from "../../../../teaching/practice/incidents/code.ts"
import type { Family } from "../../../../teaching/practice/incidents/families.ts"
import { progressStore } from "../../course/progress.ts"
import { preloadScenario, readScenario } from "../../../cluster/engine/connection.ts"
import { world, worldOpens } from "../../../cluster/engine/world.ts"
import { fetchComponents } from "../../../widgets/lazy.tsx"
import { incidentFiles, newIncidentName } from "../../practice/generate-incident.ts"
import { isEmbedded } from "../../../platform/is-embedded.ts"
import { navigate } from "../../../navigation/navigate.ts"
import { clusterSeedOf, startInputOf } from "./actions.ts"
import type { Destination } from "../../../navigation/destination.ts"

/** Scrolling past the offer, or through its topics, preloads nothing. */
const delayMillis = 500

let drawn: { readonly key: string; readonly name: Promise<string> } | undefined

function nextIncidentName(level: Level, family: Family | undefined): Promise<string> {
  // The draw avoids the causes that the learner has met, so a new result outdates it.
  const key = JSON.stringify([level, family, Object.keys(progressStore.getState().scenarios)])
  if (drawn?.key !== key) {
    drawn = { key, name: newIncidentName(level, family) }
    // A download that failed may succeed next time.
    drawn.name.catch(() => (drawn = undefined))
  }
  return drawn.name
}

/** Starts an incident that the learner has not met. */
export function startNewIncident(level: Level, family?: Family): void {
  void navigate(nextIncidentName(level, family).then((name): Destination => ({ type: "scenario", choice: { name } })))
  drawn = undefined
}

/** Preloads what {@link startNewIncident} would start. `level` is undefined while no incident is on offer. */
export function usePreloadedIncident(level: Level | undefined, family?: Family): void {
  useEffect(() => {
    if (level === undefined || isEmbedded) return
    const offer = new AbortController()
    // Starting the incident reports the error.
    const timer = setTimeout(() => void preload(level, family, offer.signal).catch(() => undefined), delayMillis)
    return () => {
      clearTimeout(timer)
      offer.abort()
    }
  }, [level, family])
}

async function preload(level: Level, family: Family | undefined, offer: AbortSignal): Promise<void> {
  await worldOpens()
  if (world.getState().exam) return
  const { file, files } = await incidentFiles(await nextIncidentName(level, family))
  const { scenario } = (await readScenario(files[file] ?? "", files)) ?? {}
  if (!scenario || offer.aborted) return
  preloadScenario(clusterSeedOf(scenario.topology), scenario.topology, startInputOf(scenario))
  // A visit that began on the course home has not loaded the panes yet.
  await fetchComponents()
}
