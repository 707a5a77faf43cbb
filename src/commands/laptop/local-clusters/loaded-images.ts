// The laptop remembers which images it has put on the nodes.
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"

export const loadedKey = (fullName: string): string => `loaded images/${fullName}`

export function* wasLoaded(fullName: string): NetworkRun<boolean> {
  return (yield { type: "recall", key: loadedKey(fullName) }) === true
}
